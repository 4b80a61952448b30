import { randomBytes } from "node:crypto";

export const newSeed = (): string => randomBytes(12).toString("hex");

/**
 * A rough test, which a seed passes if it looks like one from `newSeed`, or is long and has many different words and numbers.
 * Length alone would pass "distributed-systems-midterm-2026".
 */
export function isGuessable(seed: string): boolean {
  if (/^[\da-f]{24,}$/.test(seed) && new Set(seed).size >= 6) return false;
  const parts = new Set(seed.match(/\p{Lu}?\p{Ll}+|\p{Lu}+|\p{Lo}|\d+/gu));
  return seed.length < 20 || parts.size < 8;
}
