/* Parameter validators and memoisation for the experiments in the catalogue. */
import type { Value } from "./experiment.ts";

/** The first problem that is not null. */
export function firstProblem(...problems: readonly (string | null)[]): string | null {
  return problems.find((problem) => problem !== null) ?? null;
}

export const integerAtLeast = (min: number, named: Named) =>
  firstInvalid(named, `an integer of at least ${min}`, (x) => Number.isInteger(x) && x >= min);

export const integerBetween = (min: number, max: number, named: Named) =>
  firstInvalid(named, `an integer from ${min} to ${max}`, (x) => Number.isInteger(x) && x >= min && x <= max);

/** @param unit - Follows the bound in the message, such as "ms". */
export const greaterThan = (bound: number, unit: string, named: Named) =>
  firstInvalid(named, `greater than ${bound} ${unit}`, (x) => x > bound);

export const atLeast = (bound: number, unit: string, named: Named) =>
  firstInvalid(named, `at least ${bound} ${unit}`, (x) => x >= bound);

/** Parameters with their values: `{ nodes }`. */
type Named = Readonly<Record<string, Value>>;

function firstInvalid(named: Named, requirement: string, isValid: (x: number) => boolean): string | null {
  const wrong = Object.entries(named).find(([, value]) => !isValid(Number(value)));
  return wrong === undefined ? null : `${wrong[0]} must be ${requirement}; got ${wrong[1]}.`;
}

/** The maximum number of cached results. */
const max = 10_000;

/**
 * Caches the results of a function, for experiments in which several points measure the same run at different
 * moments. The function must depend on its arguments only.
 */
export function memoise<A extends readonly (string | number)[], T>(
  compute: (...args: A) => T,
): (...args: A) => T {
  const cache = new Map<string, T>();
  return (...args) => {
    const key = JSON.stringify(args);
    if (cache.has(key)) return cache.get(key) as T;
    if (cache.size >= max) cache.clear();
    const result = compute(...args);
    cache.set(key, result);
    return result;
  };
}
