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
      { name: "ballots", meaning: "by how many rounds ballots may be apart", usual: 3, least: 2, most: 5 },
    ],
    model: ({ ballots: rounds }) => ({ ...duelModel({ timeouts, rounds }), phrases: singleDecreePhrases }),
  });

/** Paxos may go on for ever without a result; with enough patience it does not. */
export const duelFamilies = [
  duel("duel", "Paxos: two proposers that interrupt each other", "too short"),
  duel("patient-duel", "The same with timeouts that are long enough", "long enough"),
] as const;

type V = SingleDecree<string>;

/**
 * How long nodes wait before they try again, beside the time that an exchange of messages takes. Timeouts that are too short
 * for the network make duels; see lesson 04.
 */
export type Timeouts = "too short" | "long enough";

export interface DuelBounds {
  readonly timeouts: Timeouts;
  /** By how many rounds ballots may be apart. */
  readonly rounds: number;
}

const acceptor = 2;

/** Two proposers and an acceptor, and the question whether a plan is ever chosen. */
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
 * Paxos without two things that would hide that a duel goes in a circle. Proposers count rounds from 0, and
 * not from nothing: so they do the same if all rounds are higher. And they do not count their attempts, which decide only
 * how long timers run.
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
