import {
  createRandom,
  milliseconds,
  seconds,
  withNode,
  type Duration,
  type NodeId,
  type NodeSet,
  type Time,
  type ProtocolTypes,
} from "../../../protocols/core/index.ts";
import {
  fastFlexible,
  fastPaxos,
  fastPaxosQuorums,
  fastPaxosSafety,
  isFast,
  roundsOf,
  type Configuration,
  type FastPaxos,
} from "../../../protocols/fast-paxos/index.ts";
import { drawLatency, type Link, type Run, type Scheduled, type Trace } from "../../../engine/sim/index.ts";
import { scenario, sentIn, type Scenario } from "../scenario.ts";
import { submit } from "../schedule.ts";
import {
  opening,
  participantsFor,
  validateOptions,
  type ContentionOptions,
  type Participants,
} from "./options.ts";

/** Several proposers propose at about the same time. There are no faults. */
export const contention: Scenario<ContentionOptions, FastPaxos<string>, ContentionSummary> = scenario({
  name: "contention",
  title: "Proposals at about the same time",
  defaults: {
    seed: 1,
    rounds: "fast",
    recovery: "coordinated",
    acceptors: 5,
    quorums: null,
    proposers: 2,
    gap: 0,
    arrivals: "even",
    latency: milliseconds(10),
    jitter: 0,
    between: null,
    patience: milliseconds(200),
    untilTime: seconds(10),
  },
  story(options) {
    validateOptions(options);
    const participants = participantsFor(options.acceptors, options.proposers);
    const configuration = configurationOf(options, participants);
    const { rounds, proposers, seed } = options;
    return {
      title: `${rounds === "fast" ? "Fast" : "Classic"} rounds, ${proposers === 1 ? "1 proposal" : `${proposers} proposals`} (seed ${seed})`,
      protocol: fastPaxos(configuration),
      nodes: participants.names,
      network: networkFor(options, participants),
      schedule: proposals(options, participants),
      properties: fastPaxosSafety(configuration.quorums, roundsOf(configuration)),
      untilTime: options.untilTime,
      summary: (run) => summarise(run, participants, configuration),
    };
  },
});

function configurationOf(options: ContentionOptions, participants: Participants): Configuration<string> {
  const { rounds, recovery, quorums: sizes, patience } = options;
  return {
    quorums:
      sizes === null ? fastPaxosQuorums(participants.acceptors) : fastFlexible(participants.acceptors, sizes),
    rounds,
    recovery,
    coordinators: [participants.coordinator],
    // The coordinator learns too, so that it knows when to stop.
    learners: [participants.coordinator, ...participants.proposers],
    patience: { min: patience, max: 2 * patience },
  };
}

function networkFor({ latency, jitter, between }: ContentionOptions, participants: Participants) {
  const linkWith = (min: Duration): Pick<Link, "latency"> => ({
    latency: jitter === 0 ? { kind: "constant", latency: min } : { kind: "exponential", min, mean: jitter },
  });
  return {
    ...linkWith(latency),
    loss: 0,
    duplication: 0,
    ordering: "any" as const,
    ...(between === null
      ? {}
      : { link: (from: NodeId, to: NodeId) => linkWith(between(from, to, participants)) }),
  };
}

function proposals(
  { gap, arrivals, seed }: ContentionOptions,
  { proposers, plans }: Participants,
): readonly Scheduled<FastPaxos<string>>[] {
  const random = createRandom(seed, "proposals");
  let at = opening;
  return proposers.map((node, index) => {
    if (index > 0)
      at += arrivals === "even" ? gap : drawLatency({ kind: "exponential", min: 0, mean: gap }, random);
    return submit(node, { kind: "propose", value: plans[index]! }, at);
  });
}

export interface ContentionSummary {
  /** From the first proposal until a proposer learns the chosen value; null if none does in time. */
  readonly timeToDecide: Duration | null;
  /** The time to decide, in message delays. */
  readonly delays: number | null;
  /** The round in which the value was chosen. */
  readonly round: number | null;
  readonly chosen: string | null;
  /** The number of votes for each value in round 1. In a classic round they are all for the same value. */
  readonly votes: Readonly<Record<string, number>>;
  /** Whether round 1 was fast and its votes were so divided that no value was chosen. */
  readonly collided: boolean;
  /** Whether the fast round after a collision collided too; happens only in uncoordinated recovery. */
  readonly collidedAgain: boolean;
  /** Messages sent from the first proposal on. */
  readonly messages: number;
}

function summarise(
  { trace, decisions }: Run<FastPaxos<string>>,
  { proposers }: Participants,
  configuration: Configuration<string>,
): ContentionSummary {
  const reached = firstDecision(trace, proposers);
  const first = decisions.find(({ node }) => node === reached?.node);
  const sent = sentIn(trace);
  /** For each value, the acceptors that voted for it in this round. */
  function votersIn(round: number) {
    const votes = sent.flatMap(({ node, message }) =>
      message.kind === "2b" && message.round === round ? { node, value: message.value } : [],
    );
    return [...Map.groupBy(votes, ({ value }) => value)].map(
      ([value, all]) =>
        [value, all.reduce<NodeSet>((voters, { node }) => withNode(voters, node), [])] as const,
    );
  }
  const hasCollided = (round: number): boolean => {
    const voters = votersIn(round).map(([, nodes]) => nodes);
    const isChosen = voters.some((nodes) => configuration.quorums.isFastQuorum(nodes));
    return isFast(roundsOf(configuration), round) && voters.length > 1 && !isChosen;
  };
  return {
    timeToDecide: reached === null ? null : reached.at - opening,
    delays: reached?.delays ?? null,
    round: first?.decision.round ?? null,
    chosen: first?.decision.value ?? null,
    votes: Object.fromEntries(votersIn(1).map(([plan, voters]) => [plan, voters.length])),
    collided: hasCollided(1),
    collidedAgain: hasCollided(1) && hasCollided(2),
    messages: sent.filter(({ at }) => at >= opening).length,
  };
}

/** The first decision among some nodes. */
export interface FirstDecision {
  readonly node: NodeId;
  readonly at: Time;
  /** The longest chain of messages from a request to the decision: the time to decide, in message delays. */
  readonly delays: number;
}

/** Finds the first decision by any node in `among`, or returns null if there is none. */
export function firstDecision<V extends ProtocolTypes>(
  trace: Trace<V>,
  among: readonly NodeId[],
): FirstDecision | null {
  /**
   * `chains` holds the length of the longest causal chain of messages that has reached each node. `carried` holds the length of
   * the chain that ends with each message.
   */
  const chains = new Map<NodeId, number>();
  const carried = new Map<number, number>();
  for (const event of trace.events) {
    if (event.kind === "request") chains.set(event.node, chains.get(event.node) ?? 0);
    if (event.kind === "send") {
      const chain = chains.get(event.node);
      if (chain !== undefined) carried.set(event.id, chain + 1);
    }
    if (event.kind === "deliver") {
      const chain = carried.get(event.id);
      if (chain !== undefined) chains.set(event.node, Math.max(chain, chains.get(event.node) ?? 0));
    }
    if (event.kind === "decide" && among.includes(event.node)) {
      return { node: event.node, at: event.at, delays: chains.get(event.node) ?? 0 };
    }
  }
  return null;
}
