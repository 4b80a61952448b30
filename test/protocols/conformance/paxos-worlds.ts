import { it } from "vitest";
import {
  compareBallots,
  explicit,
  majority,
  nodes,
  type Ballot,
  type NodeId,
  type QuorumSystem,
  type Constraint,
  type Model,
  type NetworkModel,
  type Sometimes,
} from "../../../src/protocols/core/index.ts";
import { singleDecree, type SingleDecree } from "../../../src/protocols/single-decree/index.ts";
import { expectHolds } from "../explored.ts";
import { strictSystemUnderTest, type Candidate, type Consenting } from "./consensus.ts";
import { paxosCandidate } from "./single-decree.ts";

/** A small world in which all that can happen to a candidate can be looked at. */
export interface World<V extends Consenting> {
  readonly candidate: Candidate<V>;
  /** In words, for the name of the test. */
  readonly bounds: string;
  /** Each is asked once to propose a value of its own. */
  readonly proposers: readonly NodeId[];
  /** Nodes that only learn; see {@link Model.listeners}. */
  readonly listeners?: readonly NodeId[];
  readonly crashes?: number;
  readonly network?: NetworkModel;
  readonly within: Constraint<V>;
  readonly timers: NonNullable<Model<V>["timers"]>;
}

/** Consensus, held to every single vote, in all that can happen in this world. */
function exhaustiveModel<V extends Consenting>(world: World<V>): Model<V> {
  const { candidate, proposers, listeners = [], crashes = 0, within, timers } = world;
  return {
    ...strictSystemUnderTest(candidate),
    nodes: candidate.nodes,
    listeners,
    requests: proposers.map((node) => ({ node, request: { kind: "propose", value: valueOf(node) } })),
    sometimes: [
      { name: "a value is decided", event: (_, event) => event.kind === "decide" },
      ...proposers.map((proposer): Sometimes<V> => ({
        name: `the value of node ${proposer} is decided`,
        event: (_, event) => event.kind === "decide" && event.decision.value === valueOf(proposer),
      })),
    ],
    crashes: { most: crashes },
    within,
    timers,
    ...(world.network === undefined ? {} : { network: world.network }),
  };
}

const valueOf = (node: NodeId): string => `value of ${node}`;

type V = SingleDecree<string>;

/** Paxos with a learner apart and two proposers among the acceptors, up to the given ballot. */
export function paxosWorld(
  name: string,
  quorums: QuorumSystem,
  highest: Ballot,
  others: Partial<World<V>> = {},
): World<V> {
  const learner = quorums.acceptors.length;
  return {
    candidate: paxosCandidate(name, learner + 1, quorums, singleDecree({ quorums, learners: [learner] })),
    bounds: `ballots up to ${highest.round}.${highest.node}`,
    proposers: [0, 1],
    listeners: [learner],
    timers: highest.round > 1 ? "any moment" : "off",
    within: {
      name: `ballots up to ${highest.round}.${highest.node}, refusals unsaid`,
      message: (message) => message.kind !== "nack" && compareBallots(message.ballot, highest) <= 0,
    },
    ...others,
  };
}

export const second: Ballot = { round: 1, node: 1 };
export const third: Ballot = { round: 2, node: 0 };

export const grid = explicit({
  acceptors: nodes(4),
  phase1: [[0, 1], [2, 3]], // prettier-ignore
  phase2: [[0, 2], [1, 3]], // prettier-ignore
});

/** The distinguished learner is one of the acceptors, and tells everybody. */
export function distinguishedLearnerWorld(): World<V> {
  const quorums = majority(nodes(3));
  const world = paxosWorld("a majority of 3, one of them the distinguished learner", quorums, second);
  const protocol = singleDecree<string>({ quorums, learners: [2], audience: nodes(3) });
  return { ...world, candidate: { ...world.candidate, nodes: 3, protocol }, listeners: [] };
}

export function testWorlds(worlds: readonly World<V>[]): void {
  it.each(worlds)(
    "single-decree Paxos with $candidate.name, $bounds: is safe in every interleaving",
    (world) => {
      expectHolds(exhaustiveModel(world));
    },
  );
}
