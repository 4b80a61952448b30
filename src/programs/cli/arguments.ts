import { existsSync } from "node:fs";
import { glob } from "node:fs/promises";
import { InvalidArgumentError } from "commander";
import { classSeedFromText } from "../grader/class/seeds.ts";

/** A whole number from 0, as an option takes it. */
export function toCount(text: string): number {
  const count = Number(text);
  if (!/^\d+$/.test(text) || !Number.isSafeInteger(count)) {
    throw new InvalidArgumentError("Give a whole number, for example 3.");
  }
  return count;
}

/** A whole number from 1. */
export function toPositive(text: string): number {
  const count = toCount(text);
  if (count < 1) throw new InvalidArgumentError("Give a whole number from 1, for example 3.");
  return count;
}

/** How many threads or processes. */
export function toJobs(text: string): number {
  const jobs = toCount(text);
  if (jobs < 1 || jobs > 1_024) throw new InvalidArgumentError("Give a number from 1 to 1024.");
  return jobs;
}

/** A part of a larger whole, counted from 0. */
export interface Shard {
  readonly index: number;
  readonly count: number;
}

export function toShard(text: string): Shard {
  const [, index, count] = /^(\d+)\/(\d+)$/.exec(text) ?? [];
  if (index === undefined || count === undefined || Number(count) === 0) {
    throw new InvalidArgumentError("Give a part and how many there are, for example 0/4, 1/4, 2/4 or 3/4.");
  }
  if (Number(index) >= Number(count)) {
    const all = `of ${count} they are 0/${count} to ${Number(count) - 1}/${count}`;
    throw new InvalidArgumentError(`There is no shard ${text}: shards count from 0, so ${all}.`);
  }
  return { index: Number(index), count: Number(count) };
}

/** Reads the value of `--port`. */
export function toPort(text: string): number {
  const port = Number(text);
  if (text.trim() === "" || !Number.isInteger(port) || port < 0 || port > 65_535) {
    throw new InvalidArgumentError("A port is a whole number from 0 to 65535.");
  }
  return port;
}

/**
 * The files that patterns such as `notebooks/*.ipynb` name, in the order of their names. The shells of Windows hand
 * them over as they are. A pattern without matches is kept, and reported later as a missing file.
 */
export async function expandPatterns(paths: readonly string[]): Promise<readonly string[]> {
  const found = await Promise.all(paths.map(async (path) => (isPattern(path) ? matchesOf(path) : [path])));
  return found.flat();
}

/** A file may be called like a pattern: `week[1].ipynb`. */
const isPattern = (path: string): boolean => /[*?[{]/.test(path) && !existsSync(path);

async function matchesOf(pattern: string): Promise<readonly string[]> {
  const matches: string[] = [];
  for await (const path of glob(pattern)) matches.push(path);
  return matches.length === 0 ? [pattern] : matches.sort();
}

/** A number, or any text such as the secret of a workflow: then the seed is drawn from it, and does not reveal it. */
export function toSeed(text: string): number {
  const seed = Number(text);
  if (/^-?\d+$/.test(text) && Number.isSafeInteger(seed)) return seed;
  if (!/\p{L}/u.test(text) || !Number.isNaN(seed))
    throw new InvalidArgumentError("Give a whole number, for example 7, or a text with letters.");
  return classSeedFromText(text);
}

/** Such as a number of seconds. */
export function toAmount(text: string): number {
  const amount = Number(text);
  if (!(amount > 0 && amount < Infinity))
    throw new InvalidArgumentError("Give a number above 0, for example 60.");
  return amount;
}
