import {
  createRandom,
  milliseconds,
  nodes as nodesOf,
  seconds,
  type Duration,
  type Input,
  type NodeId,
  type Protocol,
  type Transition,
  type ProtocolTypes,
} from "../../protocols/core/index.ts";
import { paxosCommit } from "../../protocols/paxos-commit/index.ts";
import { agreementOn } from "../../protocols/properties/index.ts";
import { twoPhaseCommit, type TwoPhaseCommit } from "../../protocols/two-phase-commit/index.ts";
import { reliableNetwork, simulate, type Network, type Run, type Scheduled } from "../../engine/sim/index.ts";
import { WireMeter } from "../../engine/wire/index.ts";
import { commonTiming } from "./comparison/systems.ts";
import { seedsUpTo } from "./scenario.ts";
import { constantNetwork, crash, restart, steadyNetwork, submit } from "./schedule.ts";
import { andheri, bandra, kurla } from "./wards.ts";

/**
 * The atomic commit protocols. They replicate no log, so they are measured separately from the log protocols,
 * but they too depend on a leader that may crash.
 */
export const commitProtocols = ["Two-phase commit", "Paxos Commit", "Paxos Commit, bundled"] as const;

export type CommitProtocol = (typeof commitProtocols)[number];

export interface CommitTrialOptions {
  readonly protocol: CommitProtocol;
  /** There are 2f + 1 participants. In Paxos Commit they are also the acceptors, f of which may crash. */
  readonly f: number;
  readonly seed: number;
}

/** The outcome of a transaction in which the coordinator and f - 1 other nodes crash permanently. */
export interface CommitReport {
  /** The time of the crash, from the start of the transaction. */
  readonly crashedAfter: Duration;
  readonly outcome: "commit" | "abort" | null;
  /** Participants that are up, have voted yes, and do not know the outcome after five seconds. */
  readonly blocked: readonly NodeId[];
  /**
   * The time from the crash until the last participant learned the outcome. It is null if some participant stays blocked, and 0
   * if none had to wait.
   */
  readonly wait: Duration | null;
  /** Describes the violation if one node committed and another aborted. Null otherwise. */
  readonly problem: string | null;
}

/** The cost of a transaction when nothing fails. */
export interface CommitCosts {
  /** The time until every participant knows the outcome, in one-way network delays. */
  readonly delays: number;
  readonly messages: number;
  readonly bytes: number;
  /** Message counts by kind. */
  readonly sent?: Readonly<Record<string, number>>;
}

/** The types that two-phase commit and Paxos Commit share. */
interface CommitTypes extends ProtocolTypes {
  readonly message: { readonly kind: string; readonly ballot?: unknown };
  readonly request: { readonly kind: "propose"; readonly value: string };
  readonly decision: { readonly outcome: "commit" | "abort"; readonly value: string };
}

const coordinator: NodeId = 0;

/** An upper bound on the duration of almost every fault-free transaction. */
const typicalDuration: Duration = milliseconds(12);

const opening = milliseconds(1_000);
const begin: Scheduled<CommitTypes> = submit(coordinator, { kind: "propose", value: "transfer 5" }, opening);

/** The coordinator and f - 1 other nodes crash at a random moment of the transaction. */
export function commitTrial({ protocol, f, seed }: CommitTrialOptions): CommitReport {
  const random = createRandom(seed, "crashes");
  const crashedAfter = random.integer(0, typicalDuration);
  const at = opening + crashedAfter;
  const others = random.shuffle(nodesOf(2 * f + 1).slice(1)).slice(0, f - 1);
  /** Participants that have voted and do not know the outcome. */
  const inDoubt = new Set<NodeId>();
  let lastDecidedAt = at;
  const { decisions, states, violation } = simulate<CommitTypes>({
    protocol: protocolFor(protocol, f),
    nodes: 2 * f + 1,
    seed,
    network: reliableNetwork,
    schedule: [begin, ...[coordinator, ...others].map((node) => crash(node, at))],
    properties: [agreementOn(({ outcome }) => outcome)],
    trace: "off",
    observer: (event) => {
      if (event.kind === "crash") inDoubt.delete(event.node);
      if (event.kind === "send" && isVote(event.message)) inDoubt.add(event.node);
      if (event.kind === "decide" && inDoubt.delete(event.node))
        lastDecidedAt = Math.max(lastDecidedAt, event.at);
    },
    untilTime: at + seconds(5),
  });
  const blocked = [...inDoubt].filter((node) => states[node] !== null).sort((a, b) => a - b);
  return {
    crashedAfter,
    outcome: decisions[0]?.decision.outcome ?? null,
    blocked,
    wait: blocked.length === 0 ? lastDecidedAt - at : null,
    problem: violation?.problem ?? null,
  };
}

export function commitCosts(protocol: CommitProtocol, f: number): Required<CommitCosts> {
  const delay = milliseconds(1);
  const network: Network = constantNetwork(delay, "fifo");
  const wire = new WireMeter<CommitTypes>();
  const { decisions } = simulate<CommitTypes>({
    protocol: protocolFor(protocol, f),
    nodes: 2 * f + 1,
    seed: 1,
    network,
    schedule: [begin],
    observer: (event) => wire.see(event),
    untilTime: opening + commonTiming.patience / 2,
  });
  const { messages, bytes } = wire.reading.total;
  const sent = Object.fromEntries(wire.reading.kinds.map((traffic) => [traffic.kind, traffic.messages]));
  return { delays: (Math.max(...decisions.map(({ at }) => at)) - opening) / delay, messages, bytes, sent };
}

/**
 * Whether the message is a yes vote. In Paxos Commit a participant votes by sending its own phase 2a message, which has no
 * ballot.
 */
function isVote({ kind, ballot }: CommitTypes["message"]): boolean {
  return kind === "vote-yes" || (kind === "2a" && ballot === null);
}

function protocolFor(protocol: CommitProtocol, f: number): Protocol<CommitTypes> {
  const participants = nodesOf(2 * f + 1);
  const { patience } = commonTiming;
  switch (protocol) {
    case "Two-phase commit":
      return twoPhaseCommit<string>({ coordinator, participants, patience });
    case "Paxos Commit":
    case "Paxos Commit, bundled": {
      const roles = { resourceManagers: participants, acceptors: participants, leaders: nodesOf(f + 1) };
      return paxosCommit<string>({ ...roles, patience, bundled: protocol === "Paxos Commit, bundled" });
    }
  }
}

/**
 * Compares the protocols on five nodes: their fault-free cost, and their behaviour in the same forty runs in
 * which the coordinator and one other node crash at a random moment.
 */
export function commitTable() {
  const seeds = seedsUpTo(40);
  const trials = commitProtocols.map((protocol) =>
    seeds.map((seed) => commitTrial({ protocol, f: 2, seed })),
  );
  // Waiting times are comparable only in runs where no protocol blocks.
  const comparable = nodesOf(40).filter((index) =>
    trials.every((reports) => reports[index]!.blocked.length === 0),
  );
  return commitProtocols.map((protocol, protocolIndex) => {
    const { messages, delays } = commitCosts(protocol, 2);
    const reports = trials[protocolIndex]!;
    const waits = comparable.map((index) => (reports[index]!.wait ?? 0) / 1_000);
    return {
      "five wards": protocol,
      "message delays": delays,
      messages,
      "crashes that block wards for ever, of 40": reports.filter(({ blocked }) => blocked.length > 0).length,
      "longest wait, where nobody blocks (ms)": Math.round(Math.max(0, ...waits)),
      "paid here and refused there": reports.filter(({ problem }) => problem !== null).length,
    };
  });
}

/**
 * Bandra, the coordinator, crashes after sending the outcome to Andheri but before sending it to Kurla, and
 * restarts at 200 ms. Kurla has voted yes and cannot tell whether Andheri's vote arrived; if it did not, the
 * transaction aborts.
 */
export function lostCoordinator(andheriVotes: "yes" | "nothing"): Run<TwoPhaseCommit<string>> {
  const isSilent = andheriVotes === "nothing";
  return simulate<TwoPhaseCommit<string>>({
    protocol: twoPhaseCommit({
      coordinator: bandra,
      participants: [andheri, kurla],
      patience: milliseconds(50),
    }),
    nodes: ["Bandra", "Kurla", "Andheri"],
    seed: 1,
    network: steadyNetwork,
    schedule: [submit(bandra, { kind: "propose", value: "drains" }), restart(bandra, milliseconds(200))],
    messageFaults: isSilent ? [{ from: andheri, to: bandra, message: { kind: "vote-yes" } }] : [],
    crashBefore: [
      {
        node: bandra,
        effect: (effect) =>
          effect.kind === "send" &&
          effect.to === kurla &&
          (effect.message.kind === "commit" || effect.message.kind === "abort"),
      },
    ],
    properties: [agreementOn(({ outcome }) => outcome)],
    untilTime: milliseconds(400),
  });
}

export interface VoterMoment {
  readonly state: TwoPhaseCommit<string>["state"];
  readonly step: (
    state: TwoPhaseCommit<string>["state"],
    input: Input<TwoPhaseCommit<string>>,
  ) => Transition<TwoPhaseCommit<string>>;
}

/** Builds a step in which a participant stops waiting and acts as if the coordinator had sent it `outcome`. */
export const asIfTold =
  (outcome: "commit" | "abort") =>
  ({ state, step }: VoterMoment): Transition<TwoPhaseCommit<string>> =>
    step(state, { kind: "message", from: bandra, message: { kind: outcome, value: "drains" } });
