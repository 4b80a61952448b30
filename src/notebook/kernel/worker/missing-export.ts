// Apart from modules/imports.ts, since the browser's kernel uses it too.

/** @returns the namespace. @throws SyntaxError like Node if it lacks one of the names. */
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

/** The most similar name, if it differs by a typing mistake. (The protocols have `nearest`, but this layer imports nothing of theirs.) */
export function similarTo(name: string, names: readonly string[]): string | undefined {
  const atMost = name.length < 3 ? 0 : name.length < 6 ? 1 : 2;
  const near = names
    .filter((each) => Math.abs(each.length - name.length) <= atMost)
    .map((each) => ({ each, distance: editDistance(name.toLowerCase(), each.toLowerCase()) }))
    .filter(({ distance }) => distance <= atMost);
  return near.toSorted((a, b) => a.distance - b.distance)[0]?.each;
}

/** How many letters are missing, added, wrong, or swapped with their neighbour (the distance of Damerau and Levenshtein). */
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
