import {
  learners,
  reference,
  byKey,
  learning,
  type Role,
} from "../../../src/judge/exercises/learner/mutants.ts";
import { sameBallot } from "../../../src/protocols/core/index.ts";
import type { LearnerState } from "../../../src/protocols/single-decree/index.ts";

const keepingLast = (most: number): Partial<Role> => ({
  onAccepted(state, from, message, quorums) {
    const next = reference.onAccepted(state, from, message, quorums);
    return { ...next, votes: next.votes.slice(-most) };
  },
});

/** Counts all acceptors with the same key as one. */
const setOf = (key: (node: number) => number): Partial<Role> => ({
  onAccepted(state, from, message, quorums) {
    const known = state.votes.flatMap(({ acceptors }) => acceptors);
    return reference.onAccepted(
      state,
      known.find((node) => key(node) === key(from)) ?? from,
      message,
      quorums,
    );
  },
});

export const planted = learners({
  "keeps the votes of two other ballots at most": {
    onAccepted: (state, from, message, quorums) => {
      const others = state.votes.filter(({ ballot }) => !sameBallot(ballot, message.ballot)).slice(-2);
      const same = state.votes.filter(({ ballot }) => sameBallot(ballot, message.ballot));
      return reference.onAccepted({ ...state, votes: [...others, ...same] }, from, message, quorums);
    },
  },
  "groups votes by 10 × round + node": byKey(({ round, node }) => 10 * round + node),
  "groups votes by 100 × round + node": byKey(({ round, node }) => 100 * round + node),
  "groups votes by 1000 × round + node": byKey(({ round, node }) => 1_000 * round + node),
  "stores a set of acceptors in 8 bits": setOf((node) => node % 8),
  "stores a set of acceptors in 32 bits": setOf((node) => node % 32),
  "keeps the votes of eight ballots at most": keepingLast(8),
  "keeps the votes of sixteen ballots at most": keepingLast(16),
  "tracks only the first four ballots": {
    onAccepted(state, from, message, quorums) {
      const next = reference.onAccepted(state, from, message, quorums);
      return next.votes.length > 4 ? state : next;
    },
  },
  "remembers ten acceptors of a ballot at most": {
    onAccepted(state, from, message, quorums) {
      const next = reference.onAccepted(state, from, message, quorums);
      const votes = next.votes.map((vote) => ({ ...vote, acceptors: vote.acceptors.slice(0, 10) }));
      return { ...next, votes };
    },
  },
  "discards its votes when one is duplicated": {
    onAccepted(state, from, message, quorums) {
      const isRepeated = state.votes.some(
        ({ ballot, acceptors }) => sameBallot(ballot, message.ballot) && acceptors.includes(from),
      );
      return isRepeated && state.learned === null
        ? { ...state, votes: [] }
        : reference.onAccepted(state, from, message, quorums);
    },
  },
});

export const contrived = learners({
  "learns the value of the lowest ballot when any ballot is chosen": {
    onAccepted(state, from, message, quorums) {
      const next = reference.onAccepted(state, from, message, quorums);
      const [first] = state.votes;
      return learning(state, next, first === undefined ? {} : { value: first.value });
    },
  },
  "learns at the first ballot that it has heard of, not at the one that was chosen": {
    onAccepted(state, from, message, quorums) {
      const next = reference.onAccepted(state, from, message, quorums);
      const [first] = state.votes;
      return learning(state, next, first === undefined ? {} : { ballot: first.ballot });
    },
  },
  "counts a chosen message as a single vote": {
    onChosen: (state, { ballot, value }) =>
      state.learned === null
        ? { ...state, votes: [...state.votes, { ballot, value, acceptors: [0] }] }
        : state,
  },
  "forgets what it has learned when another learner repeats it": {
    onChosen: (state, message) =>
      state.learned === null ? reference.onChosen(state, message) : { votes: [], learned: null },
  },
  "wants to hear from two other learners": {
    onChosen: (state: LearnerState<string> & { readonly isTold?: boolean }, message) => {
      const told = { ...state, isTold: true };
      return state.isTold === true ? reference.onChosen(state, message) : told;
    },
  },
  "treats a decision at a ballot of node 0 as no decision": {
    onChosen: (state, message) =>
      reference.onChosen(state.learned?.ballot.node ? state : { ...state, learned: null }, message),
  },
});
