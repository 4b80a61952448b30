import { existsSync } from "node:fs";
import { glob } from "node:fs/promises";
import { dirname, isAbsolute, join, relative } from "node:path";
import { InvalidArgumentError } from "commander";

/** Parses an option's value as a non-negative integer. */
export function parseCount(text: string): number {
  const count = Number(text);
  if (!/^\d+$/.test(text) || !Number.isSafeInteger(count)) {
    throw new InvalidArgumentError("Expected a whole number, for example 3.");
  }
  return count;
}

/** Parses an option's value as a positive integer. */
export function parsePositive(text: string): number {
  const count = parseCount(text);
  if (count < 1) throw new InvalidArgumentError("Expected a whole number of at least 1, for example 3.");
  return count;
}

/** Parses a number of threads or processes. */
export function parseJobs(text: string): number {
  const jobs = parseCount(text);
  if (jobs < 1 || jobs > 1_024) throw new InvalidArgumentError("Expected a number from 1 to 1024.");
  return jobs;
}

/** Unless a list is quoted, PowerShell turns its commas into spaces, or passes its items as separate arguments. */
export const quoteListsAdvice = 'Put a list in quotes, as in "a,b", because PowerShell otherwise splits it.';

/** A sentence to append to the error about an invalid item of a list, if the item looks like a list that was split. */
export const adviceIfSplit = (item: string): string => (/\S \S/.test(item) ? ` ${quoteListsAdvice}` : "");

/** One of `count` parts of a job, numbered from 0. */
export interface Shard {
  readonly index: number;
  readonly count: number;
}

export function parseShard(text: string): Shard {
  const [, index, count] = /^(\d+)\/(\d+)$/.exec(text) ?? [];
  if (index === undefined || count === undefined || Number(count) === 0) {
    throw new InvalidArgumentError(
      "Expected a shard's index and the number of shards, for example 0/4, 1/4, 2/4 or 3/4.",
    );
  }
  if (Number(index) >= Number(count)) {
    const all = `use 0/${count} to ${Number(count) - 1}/${count}`;
    throw new InvalidArgumentError(`There is no shard ${text}: shards are numbered from 0, so ${all}.`);
  }
  return { index: Number(index), count: Number(count) };
}

/** Reads the value of `--port`. */
export function parsePort(text: string): number {
  const port = Number(text);
  if (text.trim() === "" || !Number.isInteger(port) || port < 0 || port > 65_535) {
    throw new InvalidArgumentError("Expected a port number from 0 to 65535.");
  }
  return port;
}

/**
 * Expands glob patterns such as `notebooks/*.ipynb`, which Windows shells pass on unexpanded, into sorted paths. A
 * pattern without matches is kept, so that it is later reported as a missing file.
 */
export async function expandPatterns(paths: readonly string[]): Promise<readonly string[]> {
  const found = await Promise.all(paths.map(async (path) => (isPattern(path) ? matchesOf(path) : [path])));
  return found.flat();
}

/** An existing file is never treated as a pattern, even if its name looks like one: `week[1].ipynb`. */
const isPattern = (path: string): boolean => /[*?[{]/.test(path) && !existsSync(path);

async function matchesOf(pattern: string): Promise<readonly string[]> {
  // The existing folders at the start of a pattern are taken literally: `course [2]/*.ipynb`.
  let cwd = dirname(pattern);
  while (!existsSync(cwd) && cwd !== dirname(cwd)) cwd = dirname(cwd);
  const matches: string[] = [];
  for await (const path of glob(relative(cwd, pattern), { cwd }))
    matches.push(isAbsolute(path) ? path : join(cwd, path));
  return matches.length === 0 ? [pattern] : matches.sort();
}

/** Parses a positive number, such as a number of seconds. */
export function parseAmount(text: string): number {
  const amount = Number(text);
  if (!(amount > 0 && amount < Infinity))
    throw new InvalidArgumentError("Expected a number greater than 0, for example 60.");
  return amount;
}
