import { isAbove, sameBallot, type Ballot, type QuorumSystem } from "../../../protocols/core/index.ts";
import {
  learnerRole,
  type Decision,
  type LearnerRole,
  type LearnerState,
} from "../../../protocols/single-decree/index.ts";
import { variationsOf, inPlaceOf } from "../../core/exercise.ts";
import type { LearnerModule } from "./port.ts";

export type Role = LearnerRole<string>;

type State = LearnerState<string>;

export const reference: Role = learnerRole<string>();

const asking = (isEnough: (members: readonly number[], quorums: QuorumSystem) => boolean): Partial<Role> => ({
  onAccepted: (state, from, message, quorums) =>
    reference.onAccepted(state, from, message, {
      ...quorums,
      isPhase2Quorum: (members) => isEnough(members, quorums),
    }),
});

/** Learners that differ from the reference, by their names. */
export const learners = (changes: Readonly<Record<string, Partial<Role>>>) =>
  variationsOf(reference, changes, (role): LearnerModule => ({ learnerRole: () => role }));

/** Builds a learner that, on each new vote, first discards the stored votes for which `keeps` is false. */
const keeping = (
  keeps: (state: State, vote: State["votes"][number], ballot: { round: number; node: number }) => boolean,
): Partial<Role> => ({
  onAccepted: (state, from, message, quorums) =>
    reference.onAccepted(
      { ...state, votes: state.votes.filter((vote) => keeps(state, vote, message.ballot)) },
      from,
      message,
      quorums,
    ),
});

/**
 * Builds a learner that drops an acceptor's earlier vote when it votes at another ballot, if `isReplaced` holds for the two
 * ballots.
 */
const withoutEarlier = (isReplaced: (before: Ballot, now: Ballot) => boolean): Partial<Role> => ({
  onAccepted(state, from, message, quorums) {
    const votes = state.votes.map((vote) =>
      !sameBallot(vote.ballot, message.ballot) && isReplaced(vote.ballot, message.ballot)
        ? { ...vote, acceptors: vote.acceptors.filter((node) => node !== from) }
        : vote,
    );
    return reference.onAccepted({ ...state, votes }, from, message, quorums);
  },
});

/** Returns `next`. If the learner reaches its decision in this step, `change` overrides fields of that decision. */
export const learning = (before: State, next: State, change: Partial<Decision<string>>): State =>
  next.learned === null || before.learned !== null
    ? next
    : { ...next, learned: { ...next.learned, ...change } };

const nowhere = { round: 0, node: 0 };

/** Counts the votes of all ballots with the same key together. */
export const byKey = (key: (ballot: Ballot) => unknown): Partial<Role> => ({
  onAccepted(state, from, message, quorums) {
    const before = state.votes.find(({ ballot }) => key(ballot) === key(message.ballot));
    const { ballot, value } = message;
    const next = reference.onAccepted(state, from, { ...message, ballot: before?.ballot ?? ballot }, quorums);
    return learning(state, next, { ballot, value });
  },
});

const ignoring = (
  isIgnored: (message: Parameters<Role["onAccepted"]>[2], state: State) => boolean,
): Partial<Role> => ({
  onAccepted: (state, from, message, quorums) =>
    isIgnored(message, state) ? state : reference.onAccepted(state, from, message, quorums),
});

/** Common mistakes. */
export const mutants = learners({
  ...inPlaceOf("onAccepted", {
    "takes every vote for a decision, as the stub does": ({ votes }, _, { ballot, value }) => ({
      votes,
      learned: { ballot, value },
    }),
    "counts messages instead of acceptors": (state, from, message, quorums) => {
      const before = state.votes.find(({ ballot }) => sameBallot(ballot, message.ballot));
      const known = before?.acceptors ?? [];
      const absent = quorums.acceptors.find((node) => !known.includes(node));
      return reference.onAccepted(state, known.includes(from) ? (absent ?? from) : from, message, quorums);
    },
    "adds up the votes for one value across ballots": (state, from, message, quorums) => {
      const next = reference.onAccepted(state, from, { ...message, ballot: nowhere }, quorums);
      return learning(state, next, { ballot: message.ballot });
    },
    "adds up all votes, whatever their ballots and values": (state, from, message, quorums) => {
      const next = reference.onAccepted(state, from, { ...message, ballot: nowhere, value: "" }, quorums);
      return learning(state, next, { ballot: message.ballot, value: message.value });
    },
  }),
  "waits for a majority, whatever the quorum system": asking(
    (members, { acceptors }) => 2 * members.length > acceptors.length,
  ),
  "waits for a phase-1 quorum": asking((members, quorums) => quorums.isPhase1Quorum(members)),
  "learns one vote short of a quorum": asking((members, quorums) =>
    quorums.acceptors.some(
      (node) => quorums.isPhase2Quorum([...members, node].sort((a, b) => a - b)) && !members.includes(node),
    ),
  ),
  "waits for all acceptors": asking((members, { acceptors }) => members.length === acceptors.length),
  "forgets the votes of lower ballots when it hears of a higher one": keeping(
    (_, vote, ballot) => !isAbove(ballot, vote.ballot),
  ),
  "forgets the votes of every other ballot": keeping((_, vote, ballot) => sameBallot(ballot, vote.ballot)),
  "ignores votes below the highest ballot that it has seen": ignoring((message, { votes }) =>
    votes.some(({ ballot }) => isAbove(ballot, message.ballot)),
  ),
  ...inPlaceOf("onAccepted", {
    "groups votes by round only": (state, from, message, quorums) => {
      const before = state.votes.find(({ ballot }) => ballot.round === message.ballot.round);
      return before === undefined
        ? reference.onAccepted(state, from, message, quorums)
        : reference.onAccepted(
            state,
            from,
            { ...message, ballot: before.ballot, value: before.value },
            quorums,
          );
    },
    "concatenates round and node as a key, so that 1:11 and 11:1 collide": (
      state,
      from,
      message,
      quorums,
    ) => {
      const text = ({ round, node }: typeof message.ballot): string => `${round}${node}`;
      const alike = state.votes.find(({ ballot }) => text(ballot) === text(message.ballot));
      const step = reference.onAccepted(
        state,
        from,
        { ...message, ballot: alike?.ballot ?? message.ballot },
        quorums,
      );
      return step.learned === null
        ? step
        : { ...step, learned: { ballot: message.ballot, value: message.value } };
    },
    "learns again from every further quorum": (state, from, message, quorums) => {
      const next = reference.onAccepted({ ...state, learned: null }, from, message, quorums);
      return next.learned === null ? { ...next, learned: state.learned } : next;
    },
    "forgets its decision when a vote for another ballot arrives": (state, from, message, quorums) =>
      reference.onAccepted(
        state.learned !== null && !sameBallot(state.learned.ballot, message.ballot)
          ? { votes: [], learned: null }
          : state,
        from,
        message,
        quorums,
      ),
  }),
  "overwrites its decision with every chosen message": {
    onChosen: (_, { ballot, value }) => ({ votes: [], learned: { ballot, value } }),
  },
  "ignores chosen messages": { onChosen: (state) => state },
  "keeps only the latest vote of each acceptor": withoutEarlier(() => true),
  "keeps only the highest vote of each acceptor": withoutEarlier((before, now) => isAbove(now, before)),
  "learns once a quorum has voted, whatever it voted for": {
    onAccepted(state, from, message, quorums) {
      const heard = new Set([...state.votes.flatMap(({ acceptors }) => acceptors), from]);
      const { ballot, value } = message;
      return state.learned === null && quorums.isPhase2Quorum([...heard].sort((a, b) => a - b))
        ? { votes: [], learned: { ballot, value } }
        : reference.onAccepted(state, from, message, quorums);
    },
  },
  ...inPlaceOf("onChosen", {
    "ignores a chosen message once it has received a vote": (state, message) =>
      state.votes.length === 0 ? reference.onChosen(state, message) : state,
  }),
  "groups votes by the node of their ballot only": byKey(({ node }) => node),
  "ignores votes for any value but the first that it sees": ignoring((message, { votes }) =>
    votes.some(({ value }) => value !== message.value),
  ),
  "replaces its decision when a vote for a higher ballot arrives": {
    onAccepted(state, from, message, quorums) {
      const isHigher = state.learned !== null && isAbove(message.ballot, state.learned.ballot);
      return isHigher
        ? { ...state, learned: { ballot: message.ballot, value: message.value } }
        : reference.onAccepted(state, from, message, quorums);
    },
  },
  "reads ballots as decimal numbers, so that 1:1 and 1:10 collide": byKey(({ round, node }) =>
    Number(`${round}.${node}`),
  ),
  "ignores a vote whose value is falsy": ignoring(({ value }) => !value),
  "ignores a chosen message whose value is falsy": {
    onChosen: (state, message) => (message.value ? reference.onChosen(state, message) : state),
  },
  "ignores votes in round 0": ignoring(({ ballot }) => !ballot.round),
});
