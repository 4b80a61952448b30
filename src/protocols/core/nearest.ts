import { editDistance } from "../../text/index.ts";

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
