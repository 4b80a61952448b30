import { sameBallot, withNode, type NodeId, type NodeSet } from "../../../src/protocols/core/index.ts";
import type { LearnerRole, LearnerState } from "../../../src/protocols/single-decree/index.ts";
import { learners, reference } from "../../../src/judge/exercises/learner/mutants.ts";

type Role = LearnerRole<string>;

type State = LearnerState<string>;

/** Other ways to keep count. */
interface Texts extends State {
  readonly texts?: readonly string[];
}

interface Tallies extends State {
  readonly tallies?: Readonly<Record<string, NodeSet>>;
}

interface Masks extends State {
  readonly masks?: Readonly<Record<string, string>>;
}

const turned = ({ learned, votes }: State): State => ({ learned, votes });

/** Adds a field of its own to the state. */
const keeping = <Own extends object>(initial: Own, next: (own: Own, from: NodeId) => Own): Partial<Role> => ({
  initial: { ...initial, ...reference.initial },
  onAccepted: (state, from, message, quorums) => ({
    ...reference.onAccepted(state, from, message, quorums),
    ...next({ ...initial, ...state }, from),
  }),
});

/** Correct solutions that differ from the reference. */
export const variants = learners({
  "counts its messages": keeping({ heard: 0 }, ({ heard }) => ({ heard: heard + 1 })),
  "remembers whom it heard last": keeping<{ last: NodeId | null }>({ last: null }, (_, last) => ({ last })),
  "stores each vote as a string": {
    onAccepted(state: Texts, from, { ballot, value }, quorums) {
      if (state.learned !== null) return state;
      const text = `${ballot.round}.${ballot.node}`;
      const texts = [...new Set([...(state.texts ?? []), `${text} ${from}`])];
      const voters = texts.flatMap((vote) =>
        vote.startsWith(`${text} `) ? [Number(vote.split(" ")[1])] : [],
      );
      const isChosen = quorums.isPhase2Quorum(voters.sort((a, b) => a - b));
      const next: Texts = { ...state, texts, learned: isChosen ? { ballot, value } : null };
      return next;
    },
  },
  "keeps its votes under their ballots": {
    onAccepted(state: Tallies, from, { ballot, value }, quorums) {
      if (state.learned !== null) return state;
      const key = `${ballot.round}/${ballot.node}`;
      const voters = withNode(state.tallies?.[key] ?? [], from);
      const tallies = { ...state.tallies, [key]: voters };
      const next: Tallies = {
        ...state,
        tallies,
        learned: quorums.isPhase2Quorum(voters) ? { ballot, value } : null,
      };
      return next;
    },
  },
  "adds the source to its decision": {
    onChosen(state, message) {
      const source = { source: "another learner" };
      const next = reference.onChosen(state, message);
      return next === state || next.learned === null
        ? next
        : { ...next, learned: { ...next.learned, ...source } };
    },
  },
  "returns a new state whatever it hears, its fields in another order": {
    onAccepted: (...question) => turned(reference.onAccepted(...question)),
    onChosen: (...question) => turned(reference.onChosen(...question)),
  },
  "takes note of acceptances of what it has learned": {
    onAccepted(state, from, message, quorums) {
      if (state.learned === null) return reference.onAccepted(state, from, message, quorums);
      const { ballot, value } = message;
      return { ...state, votes: [...state.votes, { ballot, value, acceptors: [from] }] };
    },
  },
  "stores every message, and recounts them each time": {
    onAccepted(state, from, { ballot, value }, quorums) {
      if (state.learned !== null) return state;
      const votes = [...state.votes, { ballot, value, acceptors: [from] }];
      const voters = votes
        .filter((vote) => sameBallot(vote.ballot, ballot))
        .flatMap(({ acceptors }) => acceptors);
      const members = [...new Set(voters)].sort((a, b) => a - b);
      return { votes, learned: quorums.isPhase2Quorum(members) ? { ballot, value } : null };
    },
  },
  "keeps a number for each ballot, with a bit for each acceptor": {
    onAccepted(state: Masks, from, { ballot, value }, quorums) {
      if (state.learned !== null) return state;
      const key = `${ballot.round}/${ballot.node}`;
      const mask = BigInt(state.masks?.[key] ?? 0) | (1n << BigInt(from));
      const voters = quorums.acceptors.filter((node) => (mask & (1n << BigInt(node))) !== 0n);
      const next: Masks = {
        ...state,
        masks: { ...state.masks, [key]: String(mask) },
        learned: quorums.isPhase2Quorum(voters) ? { ballot, value } : null,
      };
      return next;
    },
  },
  "keeps its votes after it has learned": {
    onAccepted(state, from, message, quorums) {
      const next = reference.onAccepted(state, from, message, quorums);
      return next.learned === null ? next : { ...next, votes: state.votes };
    },
  },
  "notes the latest ballot first, and the latest acceptor first": {
    onAccepted(state, from, { ballot, value }, quorums) {
      if (state.learned !== null) return state;
      const before = state.votes.find((votes) => sameBallot(votes.ballot, ballot));
      const acceptors = [from, ...(before?.acceptors ?? []).filter((node) => node !== from)];
      if (quorums.isPhase2Quorum(acceptors)) return { votes: [], learned: { ballot, value } };
      return {
        votes: [{ ballot, value, acceptors }, ...state.votes.filter((votes) => votes !== before)],
        learned: null,
      };
    },
  },
  "discards its votes after it has learned": {
    onAccepted(state, from, message, quorums) {
      const next = reference.onAccepted(state, from, message, quorums);
      return next.learned === null ? next : { ...next, votes: [] };
    },
  },
  "asks whether there is a quorum before it writes anything down": {
    onAccepted(state, from, { ballot, value }, quorums) {
      if (state.learned !== null) return state;
      const others = state.votes.filter((vote) => !sameBallot(vote.ballot, ballot));
      const known = state.votes.find((vote) => sameBallot(vote.ballot, ballot))?.acceptors ?? [];
      const acceptors = withNode(known, from);
      if (quorums.isPhase2Quorum(acceptors)) return { ...state, learned: { value, ballot } };
      return { ...state, votes: [...others, { ballot, value, acceptors }] };
    },
  },
  "keeps a list of all whom it has heard": keeping<{ callers: NodeSet }>(
    { callers: [] },
    ({ callers }, from) => ({
      callers: withNode(callers, from),
    }),
  ),
});
