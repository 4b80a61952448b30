// The online linearizability check for one object. A *world* is one state in which the object may be, together with the
// outstanding calls that have already taken effect in it.
//
// For example, if a read returns 1 while write(1) is outstanding, only a world in which the write has taken effect remains. If
// the read returns a value that nobody wrote, no world remains.
//
// Invariant: the history so far is linearizable if and only if at least one world remains.

import { compareData, sameData } from "../../core/index.ts";
import type { CallId } from "./history.ts";
import { canonicalKey, stateKey, type AnySpecification } from "./specification.ts";

/**
 * The states in which an object may be after the calls so far. Later results are checked against these, not the history.
 */
export interface ObjectMemory<State = unknown, Operation = unknown, Result = unknown> {
  /** The name that the specification's `partition` gives the object. */
  readonly part: string;
  /** The outstanding calls, sorted by client. */
  readonly waiting: readonly Waiting<Operation>[];
  /** The possible worlds. There are none if the history is not linearizable. */
  readonly worlds: readonly World<State, Operation, Result>[];
}

interface Waiting<Operation = unknown> {
  readonly client: number;
  readonly operation: Operation;
  readonly call: CallId | null;
}

interface World<State = unknown, Operation = unknown, Result = unknown> {
  readonly state: State;
  /** The outstanding calls that have taken effect, sorted by client, with the results that they must return. */
  readonly done: readonly { readonly client: number; readonly result: Result }[];
  /** Operations that may still take effect, although their clients have given up on them. */
  readonly abandoned: readonly Operation[];
}

/** The memory of an object that has not been used. */
export function untouched(part: string, { initial }: AnySpecification): ObjectMemory {
  return { part, waiting: [], worlds: [{ state: initial(part), done: [], abandoned: [] }] };
}

/** Records an invocation by a client that has no outstanding call. */
export function invoke({ part, waiting, worlds }: ObjectMemory, call: Waiting): ObjectMemory {
  const longer = [...waiting, call].sort((a, b) => a.client - b.client);
  return { part, waiting: longer, worlds };
}

/** Records that the client has given up on its outstanding call, if it has one. The call may still take effect. */
export function abandon(
  memory: ObjectMemory,
  client: number,
  { isReadOnly }: AnySpecification,
): ObjectMemory {
  const { part, waiting, worlds } = memory;
  const call = waiting.find((other) => other.client === client);
  if (call === undefined) return memory;
  const hasNoEffect = isReadOnly?.(call.operation, null) === true;
  const without = worlds.map((world) =>
    hasNoEffect || isDone(world, client)
      ? forget(world, client)
      : { ...world, abandoned: [...world.abandoned, call.operation] },
  );
  return { part, waiting: waiting.filter((other) => other !== call), worlds: distinct(without) };
}

/**
 * Records a return, keeping only the worlds in which the call took effect with this result.
 *
 * Calls take effect only when a return requires it (Lowe's just-in-time linearization), which keeps the worlds few.
 */
export function answer(
  memory: ObjectMemory,
  client: number,
  result: unknown,
  specification: AnySpecification,
): ObjectMemory {
  const { part, waiting } = memory;
  const worlds = reach(memory, client, specification)
    .filter((world) => sameData(resultIn(world, client), result))
    .map((world) => forget(world, client));
  return { part, waiting: waiting.filter((call) => call.client !== client), worlds: distinct(worlds) };
}

/** All results that the client's outstanding call could return. */
export function possibleResults(
  memory: ObjectMemory,
  client: number,
  specification: AnySpecification,
): readonly unknown[] {
  const results = reach(memory, client, specification).map((world) => resultIn(world, client));
  return [...new Map(results.map((result) => [canonicalKey(result), result])).values()];
}

/** The reachable worlds in which the client's call has just taken effect, or already had. */
function reach(
  { waiting, worlds }: ObjectMemory,
  client: number,
  specification: AnySpecification,
): readonly World[] {
  const reached: World[] = [];
  let frontier = worlds;
  const seen = new Set<unknown>();
  while (frontier.length > 0) {
    const unseen = frontier.filter((world) => isNew(seen, stateKey(world)));
    reached.push(...unseen.filter((world) => isDone(world, client)));
    frontier = unseen
      .filter((world) => !isDone(world, client))
      .flatMap((world) => successors(world, waiting, specification));
  }
  return reached;
}

/** The worlds in which one more call has taken effect. */
function successors(
  { state, done, abandoned }: World,
  waiting: readonly Waiting[],
  { outcomes }: AnySpecification,
): readonly World[] {
  const answered = waiting
    .filter(({ client }) => !done.some((other) => other.client === client))
    .flatMap(({ client, operation }) =>
      outcomes(state, operation).map((outcome) => ({
        state: outcome.state,
        done: [...done, { client, result: outcome.result }].sort((a, b) => a.client - b.client),
        abandoned,
      })),
    );
  const unanswered = abandoned.flatMap((operation, index) =>
    outcomes(state, operation).map((outcome) => ({
      state: outcome.state,
      done,
      abandoned: abandoned.toSpliced(index, 1),
    })),
  );
  return [...answered, ...unanswered];
}

const isDone = ({ done }: World, client: number): boolean => done.some((call) => call.client === client);

function resultIn({ done }: World, client: number): unknown {
  return done.find((call) => call.client === client)!.result;
}

function forget(world: World, client: number): World {
  return { ...world, done: world.done.filter((call) => call.client !== client) };
}

/** Removes duplicate worlds and sorts the rest, so that equal memories are equal as data. */
function distinct(worlds: readonly World[]): readonly World[] {
  const byKey = new Map(
    worlds.map((world) => {
      const sorted = { ...world, abandoned: world.abandoned.toSorted(compareData) };
      return [String(stateKey(sorted)), sorted];
    }),
  );
  return [...byKey].sort(([a], [b]) => (a < b ? -1 : 1)).map(([, world]) => world);
}

function isNew(seen: Set<unknown>, key: unknown): boolean {
  const size = seen.size;
  return seen.add(key).size > size;
}
