/** The boundary to the learner's code: what a clause can read, and what it may return. */
import { formatList } from "../../text/index.ts";
import { values, type Read, type StateSpace } from "./states.ts";

/** A state of single-decree Paxos, as a clause of an invariant sees it. */
interface VotingState {
  readonly acceptors: readonly string[];
  /** In ascending order, from 1. */
  readonly ballots: readonly number[];
  readonly values: readonly string[];
  /** The smallest majorities of the acceptors. */
  readonly quorums: readonly (readonly string[])[];
  /** The highest ballot that the acceptor has promised, or 0 if it has promised none. */
  readonly promised: (acceptor: string) => number;
  /** Whether the acceptor has ever accepted the value at the ballot. */
  readonly voted: (acceptor: string, ballot: number, value: string) => boolean;
  /** Whether the value has been proposed at the ballot. */
  readonly proposed: (ballot: number, value: string) => boolean;
}

export type Clause = (state: VotingState) => boolean;

export type Predicate = (read: Read) => boolean;

/** A clause that cannot be judged. The message is for the learner. */
export class InvalidClause extends Error {
  constructor(name: string, problem: string) {
    super(`The clause “${name}” ${problem}`);
  }
}

/** The predicate throws {@link InvalidClause} if the clause throws, reads out of bounds or returns anything but a boolean. */
export function predicateOf(space: StateSpace, name: string, clause: Clause): Predicate {
  if (typeof clause !== "function")
    throw new InvalidClause(name, "must be a function of the state, such as (s) => ….");
  let current: Read;
  // Recorded as well as thrown, because the clause may catch the error.
  let misuse: InvalidClause | undefined;
  const view = viewOf(
    space,
    (field) => current(field),
    (problem) => {
      misuse = new InvalidClause(name, problem);
      throw misuse;
    },
  );
  return (read) => {
    current = read;
    let result: unknown;
    try {
      result = clause(view);
    } catch (error) {
      throw misuse ?? new InvalidClause(name, `throws an error (${String(error)}).`);
    }
    if (misuse !== undefined) throw misuse;
    if (typeof result === "boolean") return result;
    throw new InvalidClause(name, `must return true or false, but returns ${describe(result)}.`);
  };
}

function viewOf(space: StateSpace, read: Read, reject: (problem: string) => never): VotingState {
  const indexIn =
    <T>(noun: string, known: readonly T[]) =>
    (given: T): number => {
      const index = known.indexOf(given);
      if (index !== -1) return index;
      return reject(
        `passes ${describe(given)} as the ${noun}, which must be ${formatList(known.map(describe), "or")}.`,
      );
    };
  const acceptorIndex = indexIn("acceptor", space.names);
  const ballotIndex = indexIn("ballot", space.ballots);
  const valueIndex = indexIn("value", values);
  return Object.freeze<VotingState>({
    acceptors: Object.freeze([...space.names]),
    ballots: Object.freeze([...space.ballots]),
    values: Object.freeze([...values]),
    quorums: Object.freeze(
      space.quorums.map((quorum) => Object.freeze(quorum.map((one) => space.names[one]!))),
    ),
    promised: (acceptor) => read(space.promiseField(acceptorIndex(acceptor))),
    voted: (acceptor, ballot, value) =>
      read(space.voteField(acceptorIndex(acceptor), ballotIndex(ballot) + 1)) === valueIndex(value) + 1,
    proposed: (ballot, value) => read(space.proposalField(ballotIndex(ballot) + 1, valueIndex(value))) === 1,
  });
}

function describe(value: unknown): string {
  if (Array.isArray(value)) return "an array";
  if (typeof value === "function") return "a function";
  if (typeof value === "object" && value !== null) return "then" in value ? "a promise" : "an object";
  return typeof value === "string" ? JSON.stringify(value) : String(value);
}
