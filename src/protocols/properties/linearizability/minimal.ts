/**
 * Finds a minimal set of items for which a test holds: without any one of them, it fails.
 *
 * The test must hold for all items and be monotone: if it holds for a set, it holds for every larger one. Of
 * several minimal sets, this returns one with items near the front. (Junker, *QuickXplain*, 2004: about
 * k·log(n/k) tests to find k of n items.)
 */
export function minimal<T>(items: readonly T[], holds: (chosen: readonly T[]) => boolean): readonly T[] {
  return items.length === 0 || holds([]) ? [] : lacking([], false, items, holds);
}

/** The fewest of these items that must join the `kept` ones. If `hasGrown` is true, the kept items may be enough. */
export function lacking<T>(
  kept: readonly T[],
  hasGrown: boolean,
  items: readonly T[],
  holds: (chosen: readonly T[]) => boolean,
): readonly T[] {
  if (hasGrown && holds(kept)) return [];
  if (items.length === 1) return items;
  const half = Math.ceil(items.length / 2);
  const [front, back] = [items.slice(0, half), items.slice(half)];
  const fromBack = lacking([...kept, ...front], true, back, holds);
  const fromFront = lacking([...kept, ...fromBack], fromBack.length > 0, front, holds);
  return [...fromFront, ...fromBack];
}
