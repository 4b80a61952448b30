/* Parameter validators and memoisation for the experiments in the catalogue. */
import type { Value } from "./experiment.ts";

/** The first problem that is not null. */
export function firstOf(...problems: readonly (string | null)[]): string | null {
  return problems.find((problem) => problem !== null) ?? null;
}

export const wholeFrom = (least: number, named: Named) =>
  firstUnsound(named, `an integer of at least ${least}`, (x) => Number.isInteger(x) && x >= least);

export const wholeBetween = (least: number, most: number, named: Named) =>
  firstUnsound(
    named,
    `an integer from ${least} to ${most}`,
    (x) => Number.isInteger(x) && x >= least && x <= most,
  );

/** @param unit - Follows the bound in the message, such as "ms". */
export const above = (bound: number, unit: string, named: Named) =>
  firstUnsound(named, `greater than ${bound} ${unit}`, (x) => x > bound);

export const notBelow = (bound: number, unit: string, named: Named) =>
  firstUnsound(named, `at least ${bound} ${unit}`, (x) => x >= bound);

/** Parameters with their values: `{ nodes }`. */
type Named = Readonly<Record<string, Value>>;

function firstUnsound(named: Named, what: string, isSound: (x: number) => boolean): string | null {
  const wrong = Object.entries(named).find(([, value]) => !isSound(Number(value)));
  return wrong === undefined ? null : `${wrong[0]} must be ${what}; got ${wrong[1]}.`;
}

/** The maximum number of cached results. */
const most = 10_000;

/**
 * Caches the results of a function, for experiments in which several points measure the same run at different
 * moments. The function must depend on its arguments only.
 */
export function remembered<A extends readonly (string | number)[], T>(
  compute: (...of: A) => T,
): (...of: A) => T {
  const known = new Map<string, T>();
  return (...of) => {
    const key = JSON.stringify(of);
    if (known.has(key)) return known.get(key) as T;
    if (known.size >= most) known.clear();
    const result = compute(...of);
    known.set(key, result);
    return result;
  };
}
