/** The minimum word overlap (Sørensen–Dice). Of unrelated cells that happen to share an id, 19 pairs in 20 score lower. */
const defaultMinSimilarity = 0.4;

export function isSimilar(one: string, other: string, minSimilarity = defaultMinSimilarity): boolean {
  if (one === other) return true;
  const [words, others] = [wordsIn(one), wordsIn(other)];
  const shared = [...words].filter((word) => others.has(word)).length;
  return 2 * shared >= minSimilarity * (words.size + others.size);
}

const wordsIn = (text: string): ReadonlySet<string> => new Set(text.match(/[\p{L}\p{N}_]+/gu));
