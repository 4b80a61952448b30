import { sameBallot, withNode, type NodeId, type QuorumSystem } from "paxoslab/core";
import type { Accepted, Chosen, LearnerRole, LearnerState } from "paxoslab/protocols/single-decree";

/** The learning rule. Remove the underscore from a parameter when you need it. */
function onAccepted<V>(
  state: LearnerState<V>,
  _from: NodeId,
  { ballot, value }: Accepted<V>,
  _quorums: QuorumSystem,
): LearnerState<V> {
  // TODO: This takes every single vote for a decision.
  return { votes: state.votes, learned: { ballot, value } };
}

// The rest of this file is complete.

/** Another learner has counted the votes, and reports the decision. */
function onChosen<V>(state: LearnerState<V>, { ballot, value }: Chosen<V>): LearnerState<V> {
  return state.learned === null ? { votes: [], learned: { ballot, value } } : state;
}

export function learnerRole<V>(): LearnerRole<V> {
  return { initial: { votes: [], learned: null }, onAccepted, onChosen };
}
