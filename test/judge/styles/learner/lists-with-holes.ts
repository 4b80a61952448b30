// Lists with a place for each round and node, most of them empty. A copy by structuredClone is changed.
import type { NodeId } from "paxoslab/core";
import type { Decision, LearnerRole } from "paxoslab/protocols/single-decree";

interface Heard<V> {
  readonly votes: [];
  readonly heard: NodeId[][][];
  readonly learned: Decision<V> | null;
}

export function learnerRole<V>(): LearnerRole<V> {
  const initial: Heard<V> = { votes: [], heard: [], learned: null };
  return {
    initial,
    onAccepted(state, from, { ballot, value }, quorums) {
      if (state.learned !== null) return state;
      const heard = structuredClone((state as Heard<V>).heard);
      const voters = ((heard[ballot.round] ??= [])[ballot.node] ??= []);
      voters[from] = from;
      // It skips the holes.
      const isChosen = quorums.isPhase2Quorum(voters.filter((node) => Number.isInteger(node)));
      const next: Heard<V> = { votes: [], heard, learned: isChosen ? { ballot, value } : null };
      return next;
    },
    onChosen: (state, { ballot, value }) =>
      state.learned === null ? { ...state, learned: { ballot, value } } : state,
  };
}
