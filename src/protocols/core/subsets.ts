/** The subsets of `items` that have `size` elements, in lexicographic order. */
export function* subsetsOfSize<T>(items: readonly T[], size: number): Generator<readonly T[]> {
  if (size === 0) yield [];
  else
    for (let first = 0; first <= items.length - size; first++)
      for (const others of subsetsOfSize(items.slice(first + 1), size - 1)) yield [items[first]!, ...others];
}
