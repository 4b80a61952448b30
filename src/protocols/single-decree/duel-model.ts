import { family, type Family } from "../core/family.ts";
import { majority, type Protocol } from "../core/index.ts";
import type { Model } from "../core/model.ts";
import { fixedBackoff } from "./retry.ts";
import { singleDecree } from "./node.ts";
import { singleDecreePhrases } from "./phrases.ts";
import type { SingleDecree } from "./vocabulary.ts";

const duel = (name: string, title: string, timeouts: Timeouts): Family =>
  family({
    name,
    title,
    knobs: [
      { name: "ballots", meaning: "maximum difference between ballot rounds", byDefault: 3, min: 2, max: 5 },
    ],
    model: ({ ballots: rounds }) => ({ ...duelModel({ timeouts, rounds }), phrases: singleDecreePhrases }),
  });

/** Duelling proposers can prevent a decision forever, unless their timeouts are long enough. */
export const duelFamilies = [
  duel("duel", "Paxos with two duelling proposers and timeouts that are too short", "too short"),
  duel("patient-duel", "Paxos with two proposers and timeouts that are long enough", "long enough"),
] as const;

type V = SingleDecree<string>;

/** The length of the nodes' timeouts relative to a round trip. Timeouts that are too short cause duels (see lesson 04). */
export type Timeouts = "too short" | "long enough";

export interface DuelBounds {
  readonly timeouts: Timeouts;
  /** The maximum difference between the rounds of two ballots. */
  readonly rounds: number;
}

const acceptor = 2;

/** A liveness model with two proposers and one acceptor, which checks whether a value is eventually chosen. */
export function duelModel({ timeouts, rounds }: DuelBounds): Model<V> {
  return {
    protocol: countedFromZero(
      singleDecree<string>({
        quorums: majority([acceptor]),
        learners: [acceptor],
        retry: fixedBackoff({ first: 0 }),
      }),
    ),
    nodes: ["Bandra", "Kurla", "Andheri"],
    requests: [
      { node: 0, request: { kind: "propose", value: "the drains" } },
      { node: 1, request: { kind: "propose", value: "the pumps" } },
    ],
    eventually: [
      { name: "a plan is chosen", holds: ({ nodes }) => nodes[acceptor]!.state!.learner.learned !== null },
    ],
    timers: timeouts === "long enough" ? "when quiet" : "any moment",
    counters: ["round"],
    within: {
      name: `ballots up to ${rounds} rounds apart`,
      message: ({ ballot }) => ballot.round <= rounds,
    },
  };
}

/**
 * Makes a duel appear as a cycle of states, by two changes. Proposers start from round 0 rather than from no ballot, so that they
 * behave the same when all rounds are shifted by an offset. They also do not count their attempts, because that count would grow
 * forever and affects only the timeouts.
 */
function countedFromZero(protocol: Protocol<V>): Protocol<V> {
  return {
    ...protocol,
    initial(node) {
      const state = protocol.initial(node);
      if (node === acceptor) return state;
      return { ...state, proposer: { ...state.proposer, highest: { round: 0, node } } };
    },
    step(state, input, context) {
      const transition = protocol.step(state, input, context);
      const { proposer } = transition.state;
      if (proposer.task === null) return transition;
      const task = { ...proposer.task, attempt: 1 };
      return { ...transition, state: { ...transition.state, proposer: { ...proposer, task } } };
    },
  };
}
