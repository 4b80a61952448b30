// Reports imports that a module does not export. The in-browser kernel also uses this module.

/**
 * Checks that a module exports these names, and returns its namespace.
 *
 * @throws SyntaxError if one is missing, as Node does.
 */
export function need(namespace: object, specifier: string, names: readonly string[]): object {
  const missing = names.find((name) => !(name in namespace));
  if (missing === undefined) return namespace;
  throw new SyntaxError(missingExport(namespace, specifier, missing));
}

export function missingExport(namespace: object, specifier: string, name: string): string {
  const similar = similarTo(name, Object.keys(namespace));
  const advice = similar === undefined ? "" : ` Did you mean "${similar}"?`;
  return `The module "${specifier}" does not provide an export named "${name}".${advice}`;
}

/**
 * The name in `names` that is closest to `name`, if it is close enough to be a typo. This duplicates `nearest` in
 * `protocols`, which this layer may not import.
 */
export function similarTo(name: string, names: readonly string[]): string | undefined {
  const maxDistance = name.length < 3 ? 0 : name.length < 6 ? 1 : 2;
  const near = names
    .filter((candidate) => Math.abs(candidate.length - name.length) <= maxDistance)
    .map((candidate) => ({ candidate, distance: editDistance(name.toLowerCase(), candidate.toLowerCase()) }))
    .filter(({ distance }) => distance <= maxDistance);
  return near.toSorted((a, b) => a.distance - b.distance)[0]?.candidate;
}

/** The Damerau–Levenshtein distance: the number of insertions, deletions, substitutions and adjacent transpositions. */
function editDistance(a: string, b: string): number {
  let before: readonly number[] = [];
  let row: readonly number[] = Array.from({ length: b.length + 1 }, (_, index) => index);
  for (let i = 1; i <= a.length; i += 1) {
    const next = [i];
    for (let j = 1; j <= b.length; j += 1) {
      const isSwapped = a[i - 1] === b[j - 2] && a[i - 2] === b[j - 1];
      next.push(
        Math.min(
          row[j]! + 1,
          next[j - 1]! + 1,
          row[j - 1]! + (a[i - 1] === b[j - 1] ? 0 : 1),
          isSwapped ? before[j - 2]! + 1 : Infinity,
        ),
      );
    }
    [before, row] = [row, next];
  }
  return row[b.length]!;
}
