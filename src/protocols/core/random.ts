import { uniformFloat64 } from "pure-rand/distribution/uniformFloat64";
import { uniformInt } from "pure-rand/distribution/uniformInt";
import { xoroshiro128plusFromState } from "pure-rand/generator/xoroshiro128plus";

/** A seeded pseudo-random number generator. The same seed produces the same sequence on every machine. */
export interface Random {
  /** A uniform integer from `min` to `max` inclusive. */
  integer(min: number, max: number): number;
  /** A uniform number in the interval [0, 1). */
  unit(): number;
  /** Returns true with the given probability. It consumes no random number if the result is certain. */
  chance(probability: number): boolean;
  /** One of the items, chosen uniformly. */
  pick<T>(items: readonly T[]): T;
  /** A copy of the items in random order. */
  shuffle<T>(items: readonly T[]): T[];
  /** A new generator that is independent of this one's later draws. */
  fork(): Random;
}

/**
 * Creates a seeded random number generator. The simulator draws latencies and timeouts from the unnamed stream of
 * its seed, so name a stream when you draw anything else from the same seed.
 *
 * @param seed an integer, of which the low 32 bits are used.
 * @param stream the purpose of the numbers. Different streams of one seed are independent.
 * @example
 * const victim = createRandom(42, "crashes").pick(nodes(5));
 */
export function createRandom(seed: number, stream?: string): Random;
export function createRandom(seed: number): Random;
export function createRandom(seed: number, stream?: string): Random {
  return randomOf(generatorOf(seed, stream));
}

/** A generator that a search can take back to an earlier point of its sequence. */
export interface CopyableRandom extends Random {
  /** A generator that makes the same draws as this one from here on. */
  copy(): CopyableRandom;
}

/** Draws the same numbers as {@link createRandom}. */
export const createCopyableRandom = (seed: number, stream: string): CopyableRandom =>
  copyable(generatorOf(seed, stream));

const copyable = (generator: Generator): CopyableRandom =>
  Object.assign(randomOf(generator), { copy: () => copyable(generator.clone()) });

type Generator = ReturnType<typeof xoroshiro128plusFromState>;

function generatorOf(seed: number, stream: string | undefined): Generator {
  if (!Number.isInteger(seed)) throw new RangeError(`A seed must be an integer; got ${seed}.`);
  // `seeds.map(createRandom)` passes an index as the second argument, which must be ignored.
  const isNamed = typeof stream === "string" && stream !== "";
  // SplitMix32 scrambles the seed, so that consecutive seeds do not produce similar first draws.
  const spread = splitMix32(isNamed ? splitMix32(seed)() ^ hashOf(stream) : seed);
  return xoroshiro128plusFromState([spread(), spread(), spread(), spread()]);
}

function randomOf(generator: Generator): Random {
  const integer = (min: number, max: number): number => {
    if (!(min <= max))
      throw new RangeError(`Cannot draw a number from ${min} to ${max}: that range is empty.`);
    return uniformInt(generator, min, max);
  };
  const unit = (): number => uniformFloat64(generator);
  return {
    integer,
    unit,
    chance: (probability) => probability > 0 && (probability >= 1 || unit() < probability),
    pick: (items) => {
      if (items.length === 0) throw new RangeError("Cannot pick from an empty list.");
      return items[integer(0, items.length - 1)] as (typeof items)[number];
    },
    shuffle: (items) => {
      const shuffled = [...items];
      for (let last = shuffled.length - 1; last > 0; last--) {
        const other = integer(0, last);
        [shuffled[last], shuffled[other]] = [shuffled[other]!, shuffled[last]!];
      }
      return shuffled;
    },
    fork: () => createRandom(generator.next()),
  };
}

/** FNV-1a, 32 bits. */
function hashOf(text: string): number {
  let hash = 0x811c9dc5;
  for (const character of text) hash = Math.imul(hash ^ character.codePointAt(0)!, 0x01000193);
  return hash;
}

/** Steele, Lea and Flood, "Fast splittable pseudorandom number generators" (2014), 32-bit form. */
function splitMix32(seed: number): () => number {
  let state = seed | 0;
  return () => {
    state = (state + 0x9e3779b9) | 0;
    let mixed = state ^ (state >>> 16);
    mixed = Math.imul(mixed, 0x21f0aaad);
    mixed ^= mixed >>> 15;
    mixed = Math.imul(mixed, 0x735a2d97);
    return mixed ^ (mixed >>> 15);
  };
}
