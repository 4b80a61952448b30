import type { NodeId, QuorumSystem } from "paxoslab/core";
import type { Accepted, Chosen, LearnerRole, LearnerState } from "paxoslab/protocols/single-decree";

/** Your learner. So far it takes every single vote for a decision. */
export function learnerRole<V>(): LearnerRole<V> {
  return { initial: { votes: [], learned: null }, onAccepted, onChosen };
}

/** Phase 2b: the acceptor `from` has accepted a proposal. Remove the underscores when you need the parameters. */
function onAccepted<V>(
  state: LearnerState<V>,
  _from: NodeId,
  { ballot, value }: Accepted<V>,
  _quorums: QuorumSystem,
): LearnerState<V> {
  // TODO: Which votes do you have to remember, and when do they amount to a decision?
  return { votes: state.votes, learned: { ballot, value } };
}

/** Another learner has counted the votes, and reports the decision. Nodes may crash, but they do not lie. */
function onChosen<V>(state: LearnerState<V>, { ballot, value }: Chosen<V>): LearnerState<V> {
  return state.learned === null ? { votes: [], learned: { ballot, value } } : state;
}
