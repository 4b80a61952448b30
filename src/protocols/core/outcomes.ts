import type { Chooser } from "./protocol.ts";

/** One path through the nondeterministic choices of a step. */
export interface ChoicePath<T> {
  readonly result: T;
  /** The option that each call of `choose` returned, in order. */
  readonly chosen: readonly unknown[];
  /** The option indices that lead to the next outcome, or null if this is the last one. */
  readonly next: readonly number[] | null;
}

/** The maximum number of outcomes of a step, and of choices within one outcome. */
export const maxOutcomes = 1_024;

/** Runs a step whose first choices take the options at these indices, and whose later choices take the first option. */
export function runWithChoices<T>(picks: readonly number[], step: (choose: Chooser) => T): ChoicePath<T> {
  const chosen: unknown[] = [];
  let lastOpen = -1;
  const result = step((options) => {
    if (chosen.length === maxOutcomes)
      throw new RangeError(`A step may call \`choose\` at most ${maxOutcomes} times`);
    const pick = picks[chosen.length] ?? 0;
    if (pick + 1 < options.length) lastOpen = chosen.length;
    chosen.push(options[pick]);
    return options[pick]!;
  });
  if (lastOpen < 0) return { result, chosen, next: null };
  const next = Array.from({ length: lastOpen + 1 }, (_, at) => (picks[at] ?? 0) + (at === lastOpen ? 1 : 0));
  return { result, chosen, next };
}

/** Yields the result of each outcome of a step, in order. An outcome is run only when it is asked for. */
export function* eachOutcome<T>(step: (choose: Chooser) => T): Generator<T, void> {
  for (let picks: readonly number[] | null = []; picks !== null;) {
    const path: ChoicePath<T> = runWithChoices(picks, step);
    yield path.result;
    picks = path.next;
  }
}

/**
 * Whether a step has exactly the expected outcomes, in order. It stops at the first difference, and never runs more outcomes
 * than are expected. An outcome that throws is a difference too.
 */
export function hasOutcomes<T, E>(
  step: (choose: Chooser) => T,
  expected: readonly E[],
  matches: (result: T, expected: E) => boolean,
): boolean {
  let picks: readonly number[] | null = [];
  try {
    for (const outcome of expected) {
      if (picks === null) return false;
      const path: ChoicePath<T> = runWithChoices(picks, step);
      if (!matches(path.result, outcome)) return false;
      picks = path.next;
    }
  } catch {
    return false;
  }
  return picks === null;
}

/**
 * Runs the step with the choices that lead to the given outcome, or to the last one if there are fewer outcomes. Outcomes are
 * numbered from 0, with the last choice varying fastest.
 */
export function runOutcome<T>(outcome: number, step: (choose: Chooser) => T): ChoicePath<T> {
  let path = runWithChoices([], step);
  for (let passed = 0; passed < outcome && path.next !== null; passed++)
    path = runWithChoices(path.next, step);
  return path;
}
