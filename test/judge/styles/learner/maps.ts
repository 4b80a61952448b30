// A map of maps with numbers as keys, and sets in it.
import type { NodeId } from "paxoslab/core";
import type { Decision, LearnerRole } from "paxoslab/protocols/single-decree";

interface Heard<V> {
  readonly votes: [];
  readonly heard: ReadonlyMap<number, ReadonlyMap<NodeId, ReadonlySet<NodeId>>>;
  readonly learned: Decision<V> | null;
}

export function learnerRole<V>(): LearnerRole<V> {
  const initial: Heard<V> = { votes: [], heard: new Map(), learned: null };
  return {
    initial,
    onAccepted(state, from, { ballot, value }, quorums) {
      if (state.learned !== null) return state;
      const { heard } = state as Heard<V>;
      const round = heard.get(ballot.round) ?? new Map<NodeId, ReadonlySet<NodeId>>();
      const voters = new Set([...(round.get(ballot.node) ?? []), from]);
      const isChosen = quorums.isPhase2Quorum([...voters].sort((a, b) => a - b));
      const next: Heard<V> = {
        votes: [],
        heard: new Map(heard).set(ballot.round, new Map(round).set(ballot.node, voters)),
        learned: isChosen ? { ballot, value } : null,
      };
      return next;
    },
    onChosen: (state, { ballot, value }) =>
      state.learned === null ? { ...state, learned: { ballot, value } } : state,
  };
}
