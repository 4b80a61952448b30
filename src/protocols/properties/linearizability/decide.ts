import type { History } from "./history.ts";
import { searchFor } from "./search.ts";
import type { AnySpecification } from "./specification.ts";
import { asObserved, type Task } from "./task.ts";

/** The calls on one object. */
export interface Part {
  /** The name that the specification's `partition` gives the object, or "" without a partition. */
  readonly name: string;
  readonly tasks: readonly Task[];
}

export type Decision =
  | {
      readonly kind: "linearizable";
      readonly steps: number;
      /** For each object, its tasks in the order in which they took effect. */
      readonly orders: readonly (readonly Task[])[];
    }
  | {
      readonly kind: "not linearizable";
      readonly steps: number;
      readonly part: Part;
      /** The call whose return the search could not get past, if that is known. */
      readonly stuckAt: Task | undefined;
    }
  | { readonly kind: "unknown"; readonly steps: number; readonly undecided: readonly string[] };

/**
 * The number of search steps that each object gets in the first round. The number doubles with each round up to `largestSlice`,
 * which takes about a tenth of a second to run.
 */
const firstSlice = 1_000;
const largestSlice = 100_000;

/**
 * Searches all objects round robin, a limited number of steps at a time, so that one hard object cannot hide a violation
 * in another.
 *
 * @param maxSteps - the budget for all objects together.
 */
export function decide(
  parts: readonly Part[],
  specification: AnySpecification,
  maxSteps: number,
  goOn: () => boolean = () => true,
): Decision {
  const searches = parts.map((part) => ({
    part,
    search: searchFor(specification, part.name, part.tasks),
  }));
  let undecided = searches;
  let steps = 0;
  for (
    let slice = firstSlice;
    undecided.length > 0 && steps < maxSteps && goOn();
    slice = Math.min(2 * slice, largestSlice)
  ) {
    const remaining: typeof searches = [];
    for (const entry of undecided) {
      const { part, search } = entry;
      const before = search.steps;
      const answer = goOn() ? search.run(Math.min(slice, Math.max(1, maxSteps - steps))) : "undecided";
      steps += search.steps - before;
      if (answer === "impossible") return { kind: "not linearizable", steps, part, stuckAt: search.stuckAt };
      if (answer === "undecided") remaining.push(entry);
    }
    undecided = remaining;
  }
  if (undecided.length > 0)
    return { kind: "unknown", steps, undecided: undecided.map(({ part }) => part.name) };
  return { kind: "linearizable", steps, orders: searches.map(({ search }) => search.order) };
}

/** Splits the history by object. The parts are sorted by their first call. */
export function partsOf(
  history: History<unknown, unknown>,
  { partition }: AnySpecification,
): readonly Part[] {
  const parts = new Map<string, Task[]>();
  for (let index = 0; index < history.length; index++) {
    const call = history[index]!;
    const name = partition?.(call.operation) ?? "";
    const tasks = parts.get(name);
    if (tasks === undefined) parts.set(name, [asObserved(call, index)]);
    else tasks.push(asObserved(call, index));
  }
  return Array.from(parts, ([name, tasks]) => ({ name, tasks }));
}
