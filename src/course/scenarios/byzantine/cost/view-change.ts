import { milliseconds, seconds, type Time } from "../../../../protocols/core/index.ts";
import type { HotStuff } from "../../../../protocols/hotstuff/index.ts";
import type { Pbft } from "../../../../protocols/pbft/index.ts";
import { framed } from "../../../../engine/wire/index.ts";
import { crashAndRestart } from "../../comparison/faults.ts";
import { runWithClients } from "../../comparison/run.ts";
import { logSystem } from "../../comparison/systems.ts";
import { sumOf } from "../../scenario.ts";
import { reliableNetwork } from "../../schedule.ts";
import { realSizes, signaturesIn, type Certificates } from "./signature-costs.ts";

/**
 * The traffic between replicas from a leader's crash until one of them executes a command submitted after the
 * crash. Client messages, including forwarded ones, are not counted.
 */
export interface ViewChangeCost {
  /** The traffic of the view change alone. */
  readonly change: ReplicaTraffic;
  /** The traffic of the view change plus that of the phases that commit the new view's first command. */
  readonly toCommit: ReplicaTraffic;
  /** The time from the crash until the command is executed. */
  readonly time: Time;
}

export interface ReplicaTraffic {
  readonly messages: number;
  /** Assumes full-length signatures and digests, and includes TCP and IP headers. */
  readonly bytes: number;
  /** The number of signatures, which the HotStuff paper calls "authenticators" (section 2). */
  readonly signatures: number;
}

const [firstAt, requestAt]: readonly [Time, Time] = [seconds(2), seconds(2.2)];
const crashesAt: Time = requestAt - milliseconds(1);

const timing = { heartbeat: seconds(2), patience: milliseconds(200), spread: 0, retry: milliseconds(200) };

/** One command is executed without faults. Then the leader crashes, and a second client sends a command. */
function viewChangeCost<Message>(
  { name, isClientMessage, isViewChangeMessage }: ViewChangeProtocol<Message>,
  { replicas, seed }: ViewChangeSize,
  certificates: Certificates = "listed",
): ViewChangeCost {
  const system = logSystem(name, { replicas, timing, batch: 1 });
  const sent: Message[] = [];
  let executedAt: Time | null = null;
  runWithClients(system, {
    seed,
    network: reliableNetwork({ kind: "uniform", min: milliseconds(1), max: milliseconds(1.2) }, "fifo"),
    nodes: replicas + 1,
    story: (clients) => [
      ...[firstAt, requestAt].map((at, client) => ({ at, actions: () => clients.ask(at, client, replicas) })),
      ...crashAndRestart({ at: crashesAt, restartAt: null, victims: () => [clients.leader] }),
    ],
    trace: "off",
    decisions: "off",
    untilTime: requestAt + seconds(3),
    observer(event) {
      if (executedAt !== null || event.at < crashesAt) return;
      const applied = event.kind === "decide" ? system.logEventIn(event.decision) : null;
      if (applied?.kind === "applied" && applied.executed.some(({ client }) => client === 1))
        executedAt = event.at;
      if (event.kind === "send" && !isClientMessage(event.message as Message))
        sent.push(event.message as Message);
    },
  });
  if (executedAt === null)
    throw new Error(`${name}: the view change among ${replicas} replicas did not complete.`);
  const change = measureTraffic(sent.filter(isViewChangeMessage), certificates);
  return { change, toCommit: measureTraffic(sent, certificates), time: executedAt - crashesAt };
}

function measureTraffic(messages: readonly unknown[], certificates: Certificates): ReplicaTraffic {
  // A broadcast sends one message object many times, so encode it only once.
  const copies = [...Map.groupBy(messages, (message) => message)];
  const total = (measure: (message: unknown) => number) =>
    sumOf(copies, ([message, recipients]) => recipients.length * measure(message));
  return {
    messages: messages.length,
    bytes: total((message) => framed(realSizes(certificates).encode(message).length)),
    signatures: total((message) => signaturesIn(message, certificates)),
  };
}

/** How to recognise the messages of a view change. */
interface ViewChangeProtocol<Message> {
  readonly name: "PBFT" | "HotStuff";
  /** Whether a message goes to or from a client, or is forwarded for one. */
  readonly isClientMessage: (message: Message) => boolean;
  readonly isViewChangeMessage: (message: Message) => boolean;
}

/**
 * Every replica broadcasts what it has prepared, and the new primary then broadcasts the view-change messages
 * that it collected.
 */
const pbftViewChange: ViewChangeProtocol<Pbft["message"]> = {
  name: "PBFT",
  isClientMessage: ({ kind }) => kind === "request" || kind === "reply",
  isViewChangeMessage: ({ kind }) => kind === "view-change" || kind === "new-view",
};

/**
 * Every replica sends the next leader its highest certificate; the leader sends the highest of them to all.
 */
const hotStuffViewChange: ViewChangeProtocol<HotStuff["message"]> = {
  name: "HotStuff",
  isClientMessage: ({ kind }) => kind === "forward" || kind === "reply",
  isViewChangeMessage(message) {
    if (message.kind === "generic") return message.entry !== null;
    return message.kind !== "vote";
  },
};

export interface ViewChangeSize {
  /** n = 3f + 1. */
  readonly replicas: number;
  readonly seed: number;
}

/** The cost of a view change, by protocol. */
export const viewChangeCosts = {
  PBFT: (size: ViewChangeSize): ViewChangeCost => viewChangeCost(pbftViewChange, size),
  HotStuff: (size: ViewChangeSize): ViewChangeCost => viewChangeCost(hotStuffViewChange, size),
  /** Each quorum of signatures is replaced by one threshold signature, as in the HotStuff paper. */
  "HotStuff, threshold signatures": (size: ViewChangeSize): ViewChangeCost =>
    viewChangeCost(hotStuffViewChange, size, "threshold"),
} as const;
