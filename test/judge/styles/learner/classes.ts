// Classes with private fields, methods and getters; what the exercise reads is a getter.
import { formatBallot, type Ballot, type NodeId, type QuorumSystem } from "paxoslab/core";
import type { Decision, LearnerRole, LearnerState } from "paxoslab/protocols/single-decree";

class Tally {
  readonly #voters: ReadonlySet<NodeId>;

  constructor(voters: Iterable<NodeId> = []) {
    this.#voters = new Set(voters);
  }

  with(node: NodeId): Tally {
    return new Tally([...this.#voters, node]);
  }

  isEnough = (quorums: QuorumSystem): boolean =>
    quorums.isPhase2Quorum([...this.#voters].sort((a, b) => a - b));
}

class Learner<V> implements LearnerState<V> {
  readonly votes = [];
  readonly #tallies: ReadonlyMap<string, Tally>;
  readonly #learned: Decision<V> | null;

  constructor(tallies: ReadonlyMap<string, Tally> = new Map(), learned: Decision<V> | null = null) {
    this.#tallies = tallies;
    this.#learned = learned;
  }

  get learned(): Decision<V> | null {
    return this.#learned;
  }

  hear(from: NodeId, ballot: Ballot, value: V, quorums: QuorumSystem): Learner<V> {
    const key = formatBallot(ballot);
    const tally = (this.#tallies.get(key) ?? new Tally()).with(from);
    const tallies = new Map(this.#tallies).set(key, tally);
    return new Learner(tallies, tally.isEnough(quorums) ? { ballot, value } : null);
  }
}

export function learnerRole<V>(): LearnerRole<V> {
  return {
    initial: new Learner<V>(),
    onAccepted: (state, from, { ballot, value }, quorums) =>
      state.learned === null ? (state as Learner<V>).hear(from, ballot, value, quorums) : state,
    onChosen: (state, { ballot, value }) =>
      state.learned === null ? new Learner(new Map(), { ballot, value }) : state,
  };
}
