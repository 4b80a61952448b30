import {
  milliseconds,
  type NodeId,
  type Time,
  type ProtocolTypes,
} from "../../../../protocols/core/index.ts";
import { askedAndExecuted, type HotStuff } from "../../../../protocols/hotstuff/index.ts";
import { askedAndExecuted as pbftAskedAndExecuted, type Pbft } from "../../../../protocols/pbft/index.ts";
import { simulate, type Scheduled, type TraceEvent } from "../../../../engine/sim/index.ts";
import { framed } from "../../../../engine/wire/index.ts";
import { sumOf } from "../../scenario.ts";
import { crash, reliableNetwork } from "../../schedule.ts";
import { opening, servedGroup, servedHotStuff, servedPbft, type ServedProtocol } from "./served-protocols.ts";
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

const requestAt: Time = opening + milliseconds(200);
const crashesAt: Time = requestAt - milliseconds(1);

/**
 * One command is executed without faults; then the current or next leader crashes, and a second command
 * arrives.
 */
function viewChangeCost<V extends ProtocolTypes>(
  served: ViewChangeProtocol<V>,
  { replicas, seed }: ViewChangeSize,
  certificates: Certificates = "listed",
): ViewChangeCost {
  function run(faults: readonly Scheduled<V>[], untilTime: Time, observer: (event: TraceEvent<V>) => void) {
    const { setup, ask } = servedGroup(served, replicas, { patience: milliseconds(200), batch: 1 });
    const network = reliableNetwork(
      { kind: "uniform", min: milliseconds(1), max: milliseconds(1.2) },
      "fifo",
    );
    const schedule = [...faults, ask(opening, firstClient), ask(requestAt, secondClient)];
    simulate<V>({ ...setup, seed, network, schedule, decisions: "off", untilTime, observer });
  }
  // Find out which node to crash by doing a fault-free run first.
  let leader = served.leaderAfter(null, replicas);
  run([], crashesAt, (event) => {
    if (event.kind === "send" && event.at < crashesAt)
      leader = served.leaderAfter(event.message, replicas) ?? leader;
  });
  const sent: V["message"][] = [];
  let executedAt: Time | null = null;
  run([crash(leader!, crashesAt)], requestAt + milliseconds(3_000), (event) => {
    if (executedAt !== null || event.at < crashesAt) return;
    const executed = event.kind === "decide" ? served.executed(event.decision) : null;
    if (executed?.some(({ client }) => client === secondClient)) executedAt = event.at;
    if (event.kind === "send" && !served.isClientMessage(event.message)) sent.push(event.message);
  });
  if (executedAt === null)
    throw new Error(`${served.name}: the view change among ${replicas} replicas did not complete.`);
  const change = measureTraffic(sent.filter(served.isViewChangeMessage), certificates);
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

/** The clients of the two commands. */
const [firstClient, secondClient] = [0, 1];

/** How to recognise the messages of a view change. */
interface ViewChangeProtocol<V extends ProtocolTypes> extends ServedProtocol<V> {
  /**
   * Infers from a message which leader to crash, or returns null if the message does not tell. Called with a null message, it
   * returns the initial leader, if that is known.
   */
  readonly leaderAfter: (message: V["message"] | null, replicas: number) => NodeId | null;
  /** Whether a message goes to or from a client, or is forwarded for one. */
  readonly isClientMessage: (message: V["message"]) => boolean;
  /** Whether a message is part of the view change. */
  readonly isViewChangeMessage: (message: V["message"]) => boolean;
  readonly executed: (decision: V["decision"]) => readonly { readonly client: number }[] | null;
}

/**
 * Every replica broadcasts what it has prepared, and the new primary then broadcasts the view-change messages
 * that it collected.
 */
const pbftViewChange: ViewChangeProtocol<Pbft<number, number, number>> = {
  ...servedPbft,
  leaderAfter: (message) => (message === null ? 0 : null),
  isClientMessage: ({ kind }) => kind === "request" || kind === "reply",
  isViewChangeMessage: ({ kind }) => kind === "view-change" || kind === "new-view",
  executed: pbftAskedAndExecuted<number, number, number>().executed,
};

/**
 * Every replica sends the next leader its highest certificate; the leader sends the highest of them to all.
 */
const hotStuffViewChange: ViewChangeProtocol<HotStuff<number, number, number>> = {
  ...servedHotStuff,
  leaderAfter: (message, replicas) =>
    message?.kind === "generic" ? (message.block.view + 1) % replicas : null,
  isClientMessage: ({ kind }) => kind === "forward" || kind === "reply",
  isViewChangeMessage(message) {
    if (message.kind === "generic") return message.entry !== null;
    return message.kind !== "vote";
  },
  executed: askedAndExecuted<number, number>().executed,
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
