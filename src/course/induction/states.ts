/** The states of single-decree Paxos without its messages: only promises, votes and proposals remain. */
import { committee, nodes } from "../../protocols/core/index.ts";
import { majoritiesOf } from "../scenarios/quorums.ts";

export const values: readonly string[] = ["drains", "pumps"];

/** A number for each field of a {@link StateSpace}. In the initial state, every field is 0. */
export type State = readonly number[];

/** Reads a field of a state. The search passes a function, so that it can see which fields matter. */
export type Read = (field: number) => number;

/** All states within some bounds, reachable or not. Acceptors and values are indices, and ballots count from 1. */
export interface StateSpace {
  readonly names: readonly string[];
  readonly acceptors: readonly number[];
  readonly ballots: readonly number[];
  readonly quorums: readonly (readonly number[])[];
  /** The largest number that each field can hold. */
  readonly maxima: readonly number[];
  /** The field that holds the highest ballot promised, or 0 for none. */
  promiseField(acceptor: number): number;
  /** The field that holds 1 + the value voted for, or 0 for no vote. */
  voteField(acceptor: number, ballot: number): number;
  /** The field that holds 1 if the value has been proposed at the ballot, and otherwise 0. */
  proposalField(ballot: number, value: number): number;
}

export function stateSpace(acceptorCount: number, ballotCount: number): StateSpace {
  const acceptors = nodes(acceptorCount);
  const ballots = Array.from({ length: ballotCount }, (_, index) => index + 1);
  return {
    names: committee.slice(0, acceptorCount),
    acceptors,
    ballots,
    quorums: majoritiesOf(acceptors),
    maxima: [
      ...acceptors.map(() => ballotCount),
      ...ballots.flatMap(() => acceptors.map(() => values.length)),
      ...ballots.flatMap(() => values.map(() => 1)),
    ],
    promiseField: (acceptor) => acceptor,
    voteField: (acceptor, ballot) => ballot * acceptorCount + acceptor,
    proposalField: (ballot, value) =>
      (ballotCount + 1) * acceptorCount + (ballot - 1) * values.length + value,
  };
}

export function readerOf(state: State): Read {
  return (field) => state[field]!;
}
