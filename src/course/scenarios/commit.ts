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
  type Vocabulary,
} from "../../protocols/core/index.ts";
import { paxosCommit } from "../../protocols/paxos-commit/index.ts";
import { agreementOn } from "../../protocols/properties/index.ts";
import { twoPhaseCommit, type TwoPhaseCommit } from "../../protocols/two-phase-commit/index.ts";
import { calmNetwork, simulate, type Network, type Run, type Scheduled } from "../../engine/sim/index.ts";
import { WireMeter } from "../../engine/wire/index.ts";
import { commonTiming } from "./comparison/compared-protocols.ts";
import { opening } from "./comparison/schedule.ts";
import { seedsUpTo } from "./scenario.ts";
import { constantNetwork, crash, restart, steadyNetwork, submit } from "./schedule.ts";
import { andheri, bandra, kurla } from "./wards.ts";

/**
 * Protocols that commit a transaction on all nodes or on none. They keep no log, so they are measured
 * separately; like the others they have a leader that may crash.
 */
export const commitProtocols = ["Two-phase commit", "Paxos Commit", "Paxos Commit, bundled"] as const;

export type CommitProtocol = (typeof commitProtocols)[number];

export interface CommitTrialOptions {
  readonly protocol: CommitProtocol;
  /** There are 2f + 1 participants; in Paxos Commit they are also acceptors, of which f may crash. */
  readonly f: number;
  readonly seed: number;
}

/** A transaction whose coordinator and f - 1 other nodes crash for good. */
export interface CommitReport {
  /** The time of the crash, from the start of the transaction. */
  readonly crashedAfter: Duration;
  readonly outcome: "commit" | "abort" | null;
  /** Participants that are up, have voted yes, and do not know the outcome after five seconds. */
  readonly blocked: readonly NodeId[];
  /**
   * From the crash until the last participant learned the outcome; null if one never did, 0 if none had to
   * wait.
   */
  readonly wait: Duration | null;
  /** Null unless one node committed and another aborted. */
  readonly problem: string | null;
}

/** The cost of a transaction when nothing fails. */
export interface CommitCosts {
  /** Until every participant knows the outcome, in one-way network delays. */
  readonly delays: number;
  readonly messages: number;
  readonly bytes: number;
  /** The messages by their kind. */
  readonly sent?: Readonly<Record<string, number>>;
}

/** What both protocols have in common. */
interface Committing extends Vocabulary {
  readonly message: { readonly kind: string; readonly ballot?: unknown };
  readonly request: { readonly kind: "propose"; readonly value: string };
  readonly decision: { readonly outcome: "commit" | "abort"; readonly value: string };
}

const coordinator: NodeId = 0;

/** Almost all transactions without faults take less time. */
const usualLength: Duration = milliseconds(12);

const begin: Scheduled<Committing> = submit(coordinator, { kind: "propose", value: "transfer 5" }, opening);

/** The coordinator and f - 1 other nodes crash at a random moment of the transaction. */
export function commitTrial({ protocol, f, seed }: CommitTrialOptions): CommitReport {
  const random = createRandom(seed, "crashes");
  const crashedAfter = random.integer(0, usualLength);
  const at = opening + crashedAfter;
  const others = random.shuffle(nodesOf(2 * f + 1).slice(1)).slice(0, f - 1);
  /** Participants that have voted and do not know the outcome. */
  const bound = new Set<NodeId>();
  let lastTold = at;
  const { decisions, states, violation } = simulate<Committing>({
    protocol: protocolFor(protocol, f),
    nodes: 2 * f + 1,
    seed,
    network: calmNetwork,
    schedule: [begin, ...[coordinator, ...others].map((node) => crash(node, at))],
    properties: [agreementOn(({ outcome }) => outcome)],
    trace: "off",
    observer: (event) => {
      if (event.kind === "crash") bound.delete(event.node);
      if (event.kind === "send" && isVote(event.message)) bound.add(event.node);
      if (event.kind === "decide" && bound.delete(event.node)) lastTold = Math.max(lastTold, event.at);
    },
    untilTime: at + seconds(5),
  });
  const blocked = [...bound].filter((node) => states[node] !== null).sort((a, b) => a - b);
  return {
    crashedAfter,
    outcome: decisions[0]?.decision.outcome ?? null,
    blocked,
    wait: blocked.length === 0 ? lastTold - at : null,
    problem: violation?.problem ?? null,
  };
}

export function commitCosts(protocol: CommitProtocol, f: number): Required<CommitCosts> {
  const delay = milliseconds(1);
  const network: Network = constantNetwork(delay, "fifo");
  const wire = new WireMeter<Committing>();
  const { decisions } = simulate<Committing>({
    protocol: protocolFor(protocol, f),
    nodes: 2 * f + 1,
    seed: 1,
    network,
    schedule: [begin],
    observer: (event) => wire.see(event),
    untilTime: opening + commonTiming.patience / 2,
  });
  const { messages, bytes } = wire.reading.total;
  const sent = Object.fromEntries(wire.reading.kinds.map((one) => [one.kind, one.messages]));
  return { delays: (Math.max(...decisions.map(({ at }) => at)) - opening) / delay, messages, bytes, sent };
}

/** In Paxos Commit, a participant's vote is its proposal to all acceptors that it is prepared. */
function isVote({ kind, ballot }: Committing["message"]): boolean {
  return kind === "vote-yes" || (kind === "2a" && ballot === null);
}

function protocolFor(protocol: CommitProtocol, f: number): Protocol<Committing> {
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
 * The price of each protocol for five wards, and what happens after the same forty crashes, of the coordinator and one other
 * ward, at any moment.
 */
export function commitTable() {
  const seeds = seedsUpTo(40);
  const trials = commitProtocols.map((protocol) =>
    seeds.map((seed) => commitTrial({ protocol, f: 2, seed })),
  );
  // After these, no protocol blocks: so the waits can be compared.
  const crashes = nodesOf(40).filter((nth) => trials.every((all) => all[nth]!.blocked.length === 0));
  return commitProtocols.map((protocol, which) => {
    const { messages, delays } = commitCosts(protocol, 2);
    const all = trials[which]!;
    const waits = crashes.map((nth) => (all[nth]!.wait ?? 0) / 1_000);
    return {
      "five wards": protocol,
      "message delays": delays,
      messages,
      "crashes that block wards for ever, of 40": all.filter(({ blocked }) => blocked.length > 0).length,
      "longest wait, where nobody blocks (ms)": Math.round(Math.max(0, ...waits)),
      "paid here and refused there": all.filter(({ problem }) => problem !== null).length,
    };
  });
}

/**
 * Bandra coordinates, and crashes after it has told Andheri the result, before it tells Kurla. It comes back 200 ms after
 * the beginning. Kurla has voted yes, and cannot see what Andheri has voted: if that vote does not arrive, nobody pays.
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

/** What a ward does that does not wait: as if Bandra had told it this result. */
export const asIfTold =
  (outcome: "commit" | "abort") =>
  ({ state, step }: VoterMoment): Transition<TwoPhaseCommit<string>> =>
    step(state, { kind: "message", from: bandra, message: { kind: outcome, value: "drains" } });
