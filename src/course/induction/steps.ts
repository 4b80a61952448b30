/** The three rules of Paxos as steps between states: an acceptor promises, a proposer proposes, an acceptor votes. */
import { values, type Read, type State, type StateSpace } from "./states.ts";

type Action =
  | { readonly kind: "promise"; readonly acceptor: number }
  | { readonly kind: "propose"; readonly quorum: readonly number[]; readonly value: number }
  | { readonly kind: "vote"; readonly acceptor: number; readonly value: number };

export type Step = Action & {
  readonly ballot: number;
  isEnabled(read: Read): boolean;
  /** The new contents of the fields that the step changes. */
  readonly writes: Readonly<Record<number, number>>;
};

export function stepsOf(space: StateSpace): readonly Step[] {
  return space.ballots.flatMap((ballot) => [
    ...space.acceptors.map((acceptor) => promise(space, ballot, acceptor)),
    ...values.flatMap((_, value) => [
      ...space.quorums.map((quorum) => propose(space, ballot, quorum, value)),
      ...space.acceptors.map((acceptor) => vote(space, ballot, acceptor, value)),
    ]),
  ]);
}

export const applyStep = (state: State, { writes }: Step): State =>
  state.map((content, field) => writes[field] ?? content);

/** Phase 1b. */
function promise(space: StateSpace, ballot: number, acceptor: number): Step {
  const promised = space.promiseField(acceptor);
  const isEnabled = (read: Read): boolean => read(promised) < ballot;
  return { kind: "promise", ballot, acceptor, isEnabled, writes: { [promised]: ballot } };
}

/**
 * Phase 2a. A promise may arrive after its sender has promised a higher ballot. What it reports can still be read from
 * the state, because the sender has not voted below `ballot` since.
 */
function propose(space: StateSpace, ballot: number, quorum: readonly number[], value: number): Step {
  const isEnabled = (read: Read): boolean => {
    if (values.some((_, any) => read(space.proposalField(ballot, any)) === 1)) return false;
    if (quorum.some((acceptor) => read(space.promiseField(acceptor)) < ballot)) return false;
    for (let lower = ballot - 1; lower > 0; lower--) {
      const votes = quorum.map((acceptor) => read(space.voteField(acceptor, lower)));
      if (votes.some((content) => content > 0)) return votes.includes(value + 1);
    }
    return true;
  };
  const writes = { [space.proposalField(ballot, value)]: 1 };
  return { kind: "propose", ballot, quorum, value, isEnabled, writes };
}

/** Phase 2b, which also raises the promise. */
function vote(space: StateSpace, ballot: number, acceptor: number, value: number): Step {
  const promised = space.promiseField(acceptor);
  const voted = space.voteField(acceptor, ballot);
  const proposed = space.proposalField(ballot, value);
  const isEnabled = (read: Read): boolean =>
    read(proposed) === 1 && read(voted) === 0 && read(promised) <= ballot;
  const writes = { [voted]: value + 1, [promised]: ballot };
  return { kind: "vote", ballot, acceptor, value, isEnabled, writes };
}
