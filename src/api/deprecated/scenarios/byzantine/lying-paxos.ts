import {
  lying,
  sayingAll,
  withFaulty,
  type Behaviour,
  type Faulty,
} from "../../../../protocols/byzantine/index.ts";
import {
  majority,
  nodes as nodesOf,
  nodes,
  type NodeId,
  type ProtocolTypes,
} from "../../../../protocols/core/index.ts";
import { plainMajority, type NaiveVote } from "../../../../protocols/naive-votes/index.ts";
import { agreement, among } from "../../../../protocols/properties/index.ts";
import { singleDecree, type SingleDecree } from "../../../../protocols/single-decree/index.ts";
import { explore, type Model } from "../../../../engine/check/index.ts";
import { play } from "../../../../engine/sim/index.ts";
import { requireIntegerInRange, type Story } from "../../../../course/scenarios/scenario.ts";
import { andheri, bandra, committee, kurla } from "../../../../course/scenarios/wards.ts";
import { equivocating, onlyAbout, paxosLies } from "../../protocols/byzantine.ts";

const wards = ["Bandra", "Kurla", "Andheri"] as const;
const [drains, pumps] = ["drains", "pumps"] as const;

/** A scenario in which Paxos, which tolerates only crashes, runs with a Byzantine node. */
export interface ByzantineStory {
  readonly name: string;
  readonly title: string;
  /** Finds the run with the model checker. The search is fast, so its result is not cached. */
  run(): Story<SingleDecree<string>, FoundViolation>;
}

/**
 * Andheri accepts "drains", which is chosen, and then tells Kurla in its promise that it has accepted
 * nothing. Kurla, a correct proposer, therefore proposes "pumps".
 */
export const lyingAcceptor: ByzantineStory = {
  name: "lying-acceptor",
  title: "One acceptor denies what it has accepted, and two values are chosen",
  run: () => {
    const lies = onlyAbout(["promise"], paxosLies([drains, pumps]));
    return findCounterexample(lyingAcceptor.title, { [andheri]: lying(lies) }, [
      { node: bandra, value: drains },
      { node: kurla, value: pumps },
    ]);
  },
};

/** Bandra equivocates: within one ballot it asks Andheri to accept a different value from the others. */
export const equivocatingProposer: ByzantineStory = {
  name: "equivocating-proposer",
  title: "One proposer sends different values to Kurla and Andheri, and two values are chosen",
  run: () => {
    const lies = onlyAbout(["accept", "accepted"], paxosLies([drains, pumps]));
    return findCounterexample(equivocatingProposer.title, { [bandra]: equivocating(lies, [andheri]) }, [
      { node: bandra, value: drains },
    ]);
  },
};

function findCounterexample(
  title: string,
  faulty: Faulty<SingleDecree<string>>,
  proposals: readonly { readonly node: NodeId; readonly value: string }[],
): Story<SingleDecree<string>, FoundViolation> {
  const everybody = nodes(wards.length);
  const correct = everybody.filter((node) => faulty[node] === undefined);
  const story = shortestStory<SingleDecree<string>>(title, {
    protocol: withFaulty(singleDecree({ quorums: majority(everybody), learners: correct }), faulty),
    nodes: wards,
    requests: proposals.map(({ node, value }) => ({ node, request: { kind: "propose", value } })),
    properties: [among(correct, agreement())],
    // Two ballots are enough to break agreement, so nacks and timeouts are left out of the search.
    timers: "off",
    within: {
      name: "rounds 1 and 2, refusals unsaid",
      message: ({ kind, ballot }) => kind !== "nack" && ballot.round <= 2,
    },
  });
  if (story === null) throw new Error(`Internal error: the checker found no violation in “${title}”.`);
  return story;
}

export interface BlockVote {
  /**
   * The number of validators, 3 to 5. The first two each propose a block, and all vote for the first they
   * receive.
   */
  readonly validators: number;
  /** The number of Byzantine validators, counted from the last. They vote for both blocks. */
  readonly liars: number;
  /** The number of votes that make a block valid. Default: a majority. */
  readonly enough?: number;
}

/**
 * Tests the claim that "a block is valid once a majority of the validators has voted for it". Returns the shortest run in which
 * two blocks are valid, or null if there is none. With three or five validators one Byzantine validator is enough to produce such
 * a run, whereas with four it takes two.
 */
export function twoBlocks({
  validators,
  liars,
  enough,
}: BlockVote): Story<NaiveVote<string>, FoundViolation> | null {
  requireIntegerInRange("validators", validators, 3, committee.length);
  requireIntegerInRange("liars", liars, 0, validators - 2);
  const everyone = nodesOf(validators);
  const correct = everyone.slice(0, validators - liars);
  const faulty = Object.fromEntries(everyone.slice(correct.length).map((node) => [node, votesForBoth]));
  return shortestStory<NaiveVote<string>>("A majority of validators has voted for each of two blocks", {
    protocol: withFaulty(
      plainMajority<string>({ everyone, askAgainAfter: null, ...(enough === undefined ? {} : { enough }) }),
      faulty,
    ),
    nodes: committee.slice(0, validators),
    requests: blocks.map((value, node) => ({ node, request: { kind: "propose", value } })),
    properties: [among(correct, agreement())],
  });
}

const blocks = ["block A", "block B"];

const votesForBoth: Behaviour<NaiveVote<string>> = sayingAll(
  blocks.map((value, to) => ({ to, message: { kind: "vote", round: 1, value } })),
);

/** The result of a search by the model checker. */
export interface FoundViolation {
  /** The violated property; `problem` describes the violation. */
  readonly property: string;
  readonly problem: string;
  /** The length of the shortest counterexample. */
  readonly steps: number;
  /** How many states were explored. */
  readonly states: number;
}

/**
 * Finds the shortest counterexample in a model and replays it in the simulator. Returns null if there is none
 * within the model's bounds.
 */
export function shortestStory<V extends ProtocolTypes>(
  title: string,
  model: Model<V> & { readonly nodes: readonly string[] },
): Story<V, FoundViolation> | null {
  const { violation, states, ended } = explore(model);
  if (violation === null) {
    if (ended !== "exhausted") throw new Error(`The search for “${title}” was not exhaustive: ${ended}.`);
    return null;
  }
  const { protocol, nodes, properties = [] } = model;
  const { script, property } = violation;
  const run = play({ protocol, nodes, properties, script });
  if (run.violation?.property !== property) {
    throw new Error(
      `Internal error: replaying “${title}” in the simulator did not reproduce the checker's violation.`,
    );
  }
  return {
    title,
    trace: run.trace,
    summary: { property, problem: withNames(violation.problem, nodes), steps: script.length, states },
    groupOf: (node) => nodes[node]!,
    run,
  };
}

/** Replaces node numbers with names. */
function withNames(problem: string, names: readonly string[]): string {
  return problem.replace(/\bnode (\d+)/g, (whole, node: string) => names[Number(node)] ?? whole);
}
