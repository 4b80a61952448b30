import {
  isAbove,
  sameBallot,
  sameData,
  withNode,
  type Ballot,
  type NodeId,
  type NodeSet,
  type QuorumSystem,
} from "../core/index.ts";
import type { Accepted, Chosen, Decision } from "./messages.ts";

/** The state of a learner, which counts acceptances until a phase-2 quorum has accepted one proposal (section 2.3). */
export interface LearnerState<V> {
  /** The acceptances so far, ordered by ballot. They are discarded once a value is learned. */
  readonly votes: readonly BallotVotes<V>[];
  readonly learned: Decision<V> | null;
}

/** The acceptors known to have accepted `value` at `ballot`. */
export interface BallotVotes<V> {
  readonly ballot: Ballot;
  readonly value: V;
  readonly acceptors: NodeSet;
}

/** The initial state and message handlers of a learner. Pass your own in the `roles` of the configuration. */
export interface LearnerRole<V> {
  readonly initial: LearnerState<V>;
  onAccepted(
    state: LearnerState<V>,
    from: NodeId,
    message: Accepted<V>,
    quorums: QuorumSystem,
  ): LearnerState<V>;
  onChosen(state: LearnerState<V>, message: Chosen<V>): LearnerState<V>;
}

/**
 * The standard learner, which learns a value when a quorum has accepted it in one ballot or another node announces
 * it.
 */
export function learnerRole<V>(): LearnerRole<V> {
  return { initial: { votes: [], learned: null }, onAccepted, onChosen };
}

function onAccepted<V>(
  state: LearnerState<V>,
  from: NodeId,
  { ballot, value }: Accepted<V>,
  quorums: QuorumSystem,
): LearnerState<V> {
  if (state.learned !== null) return state;
  const before = state.votes.find(
    (votes) => sameBallot(votes.ballot, ballot) && sameData(votes.value, value),
  );
  const acceptors = withNode(before?.acceptors ?? [], from);
  if (acceptors === before?.acceptors) return state;
  const isChosen = quorums.isPhase2Quorum(acceptors);
  if (isChosen) return { votes: [], learned: { value, ballot } };
  return { votes: withVotes(state.votes, before, { ballot, value, acceptors }), learned: null };
}

/** Learns the chosen value from a distinguished learner. */
function onChosen<V>(state: LearnerState<V>, { ballot, value }: Chosen<V>): LearnerState<V> {
  return state.learned === null ? { votes: [], learned: { value, ballot } } : state;
}

/** Keeps the list ordered by ballot, so that the model checker sees one state whatever the order in which votes arrive. */
function withVotes<V>(
  votes: readonly BallotVotes<V>[],
  before: BallotVotes<V> | undefined,
  entry: BallotVotes<V>,
): readonly BallotVotes<V>[] {
  if (before !== undefined) return votes.with(votes.indexOf(before), entry);
  const position = votes.findIndex((other) => isAbove(other.ballot, entry.ballot));
  return position === -1 ? [...votes, entry] : votes.toSpliced(position, 0, entry);
}
