/**
 * Finds a minimal subset of the items for which a test holds, meaning that the test fails if any one is removed.
 *
 * The test must hold for the full set and be monotone. Among several minimal subsets, this prefers items near the front.
 * (Junker, *QuickXplain*, 2004, which takes about k·log(n/k) tests to find k of n items.)
 */
export function minimal<T>(items: readonly T[], holds: (chosen: readonly T[]) => boolean): readonly T[] {
  return items.length === 0 || holds([]) ? [] : quickXplain([], false, items, holds);
}

/**
 * A minimal subset of `items` that must be added to `kept` for the test to hold. If `hasGrown`, `kept` alone is tested
 * first.
 */
export function quickXplain<T>(
  kept: readonly T[],
  hasGrown: boolean,
  items: readonly T[],
  holds: (chosen: readonly T[]) => boolean,
): readonly T[] {
  if (hasGrown && holds(kept)) return [];
  if (items.length === 1) return items;
  const half = Math.ceil(items.length / 2);
  const [front, back] = [items.slice(0, half), items.slice(half)];
  const fromBack = quickXplain([...kept, ...front], true, back, holds);
  const fromFront = quickXplain([...kept, ...fromBack], fromBack.length > 0, front, holds);
  return [...fromFront, ...fromBack];
}
