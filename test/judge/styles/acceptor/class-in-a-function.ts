// The class of the state is declared in the function that makes the role. "Nothing" is a ballot below all others.
import { broadcast, compareBallots, type Ballot, type NodeId } from "paxoslab/core";
import type { AcceptedProposal, AcceptorRole, AcceptorTransition } from "paxoslab/protocols/single-decree";

const none: Ballot = { round: -Infinity, node: -1 };

export function acceptorRole<V>(): AcceptorRole<V> {
  class Vow {
    readonly promised: Ballot;
    readonly accepted: AcceptedProposal<V> | null;

    constructor(promised: Ballot, accepted: AcceptedProposal<V> | null) {
      this.promised = promised;
      this.accepted = accepted;
      Object.freeze(this);
    }

    static of(state: object): Vow {
      if (state instanceof Vow) return state;
      throw new TypeError("This is no state of mine.");
    }

    refuse(to: NodeId, ballot: Ballot): AcceptorTransition<V> {
      return {
        state: this,
        effects: [{ kind: "send", to, message: { kind: "nack", ballot, promised: this.promised } }],
      };
    }
  }

  return {
    initial: new Vow(none, null),
    onPrepare(state, from, { ballot }) {
      const vow = Vow.of(state);
      if (compareBallots(ballot, vow.promised) < 0) return vow.refuse(from, ballot);
      const next = new Vow(ballot, vow.accepted);
      return {
        state: next,
        effects: [
          { kind: "persist", value: next },
          { kind: "send", to: from, message: { kind: "promise", ballot, accepted: next.accepted } },
        ],
      };
    },
    onAccept(state, from, { ballot, value }, learners) {
      const vow = Vow.of(state);
      if (compareBallots(ballot, vow.promised) < 0) return vow.refuse(from, ballot);
      const next = new Vow(ballot, { ballot, value });
      return {
        state: next,
        effects: [
          { kind: "persist", value: next },
          ...broadcast(learners, { kind: "accepted" as const, ballot, value }),
        ],
      };
    },
  };
}
