/**
 * The seed of a class, and the seeds of its students. Each student sees their own seed in their feedback, so it must not
 * lead back to the class seed, which determines everybody's questions.
 */
import { createHash, createHmac, randomInt, scryptSync } from "node:crypto";
import murmurhash from "murmurhash";

/**
 * The range of protected class seeds, which cannot be worked out from a student's seed. They begin with 6 and have 15 digits,
 * the most that spreadsheets preserve. Any other class seed still uses the reversible derivation of release 0.2.0, so that the
 * results in that release's reports can be reproduced.
 */
const protectedSeeds = { first: 6e14, count: 1e14 };

export const isProtectedSeed = (seed: number): boolean =>
  seed >= protectedSeeds.first && seed < protectedSeeds.first + protectedSeeds.count;

export const randomClassSeed = (): number => protectedSeeds.first + randomInt(protectedSeeds.count);

export function classSeedFromText(text: string): number {
  const digest = createHash("sha256").update(text).digest().readBigUInt64BE();
  return protectedSeeds.first + Number(digest % BigInt(protectedSeeds.count));
}

/** The seed of one student's test inputs for one exercise: an unsigned 32-bit integer. */
export function studentSeed(classSeed: number, student: string, exercise: string): number {
  const names = JSON.stringify([student, exercise]);
  if (!isProtectedSeed(classSeed)) return murmurhash.v3(names, classSeed | 0);
  return createHmac("sha256", keyOf(classSeed)).update(names).digest().readUInt32BE();
}

const keys = new Map<number, Buffer>();

/** With a fast hash, a graphics card could try all protected seeds. scrypt makes each guess cost tens of milliseconds. */
function keyOf(classSeed: number): Buffer {
  const key = keys.get(classSeed) ?? scryptSync(String(classSeed), "paxoslab class seed", 32, scryptCost);
  keys.set(classSeed, key);
  return key;
}

/** Changing these parameters would change the test inputs of every recorded seed. */
const scryptCost = { N: 2 ** 14, r: 8, p: 1 };
