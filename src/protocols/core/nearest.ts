/** The largest edit distance at which a word still counts as a misspelling. */
const maxEdits = 3;

/**
 * Returns the candidate that a misspelt word most likely stands for, or null. As in commander's suggestions for flags, a
 * match is at most three edits away, and the edits affect less than 60% of the longer word.
 */
export function closestMatch(word: string, candidates: readonly string[]): string | null {
  const lower = word.toLowerCase();
  let best: string | null = null;
  let bestDistance = maxEdits + 1;
  for (const candidate of candidates) {
    const edits = editDistance(lower, candidate.toLowerCase());
    const isSimilar = edits < 0.6 * Math.max(word.length, candidate.length);
    if (edits >= bestDistance || !isSimilar) continue;
    bestDistance = edits;
    best = candidate;
  }
  return best;
}

/** The optimal string alignment distance: the Damerau–Levenshtein distance with no character edited twice. */
function editDistance(a: string, b: string): number {
  const rows = [Array.from({ length: b.length + 1 }, (_, column) => column)];
  for (let row = 1; row <= a.length; row++) {
    const [before, above] = [rows[row - 2], rows[row - 1]!];
    const current = [row];
    for (let column = 1; column <= b.length; column++) {
      const isSame = a[row - 1] === b[column - 1];
      const isExchanged =
        before !== undefined && a[row - 1] === b[column - 2] && a[row - 2] === b[column - 1];
      current[column] = Math.min(
        above[column]! + 1,
        current[column - 1]! + 1,
        above[column - 1]! + (isSame ? 0 : 1),
        isExchanged ? before[column - 2]! + 1 : Infinity,
      );
    }
    rows.push(current);
  }
  return rows[a.length]![b.length]!;
}
