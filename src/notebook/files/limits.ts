/** The limits on the files that we read, as docs/limits.md states them. Pages use this module too, so it does no I/O. */

export interface FileLimit {
  /** The kind of file with its article, for messages. */
  readonly kind: string;
  readonly bytes: number;
  /** Whether it may come from a pipe or a device. Files that we find ourselves may not, because a pipe can block forever. */
  readonly allowsPipes?: boolean;
  /** The most values that it may hold as JSON, if that differs from {@link maxJsonValues}. */
  readonly values?: number;
  /** What to do about a file that is too large. */
  readonly advice?: string;
}

const megabyte = 2 ** 20;

/** The longest string that V8 can hold, 24 bytes short of 512 MB. */
const longestString = 512 * megabyte - 24;

export const fileLimits = {
  text: { kind: "a text file", bytes: 16 * megabyte },
  source: { kind: "source code", bytes: 16 * megabyte, allowsPipes: true },
  module: { kind: "a module", bytes: longestString },
  fetchedModule: { kind: "a module from a web address", bytes: 64 * megabyte },
  connection: { kind: "a connection file", bytes: megabyte, allowsPipes: true },
  certificate: { kind: "a certificate or key", bytes: megabyte, allowsPipes: true },
  notebook: {
    kind: "a notebook",
    bytes: 256 * megabyte,
    allowsPipes: true,
    advice: "clear its outputs, or keep its data in separate files",
  },
  picture: { kind: "a picture", bytes: 64 * megabyte },
  workFile: { kind: "a work file", bytes: longestString, allowsPipes: true },
  workFileInPage: {
    kind: "a work file in the browser",
    bytes: 256 * megabyte,
    advice: 'open it with "paxoslab work open"',
  },
  course: { kind: "a course file", bytes: 2 * megabyte, allowsPipes: true },
  plan: { kind: "a workshop plan", bytes: megabyte, allowsPipes: true },
  roster: { kind: "a roster", bytes: 16 * megabyte, allowsPipes: true },
  gradescopeList: { kind: "Gradescope's list of submissions", bytes: 32 * megabyte },
  searched: { kind: "a file that is searched for names", bytes: 32 * megabyte },
  attachment: { kind: "a file of an exercise", bytes: 64 * megabyte },
  report: { kind: "a grading report", bytes: longestString, allowsPipes: true, values: 50_000_000 },
  evening: { kind: "a saved evening", bytes: 16 * megabyte, values: 2_000_000 },
  savedRun: { kind: "a saved run", bytes: 64 * megabyte, allowsPipes: true },
  // Node reads and writes less than 2 GB in one call.
  savedSearch: { kind: "a saved search", bytes: 2_047 * megabyte, allowsPipes: true },
  history: {
    kind: "a history",
    bytes: longestString,
    allowsPipes: true,
    advice: "check a part of it, such as one key",
  },
  sweep: { kind: "the result of an experiment", bytes: longestString, allowsPipes: true, values: 50_000_000 },
  line: { kind: "a line of standard input", bytes: 64 * megabyte },
  cache: { kind: "a cache file", bytes: longestString },
} as const satisfies Readonly<Record<string, FileLimit>>;

/** Recursive code, such as `JSON.stringify`, overflows the stack at a few thousand levels. */
export const maxJsonDepth = 500;

/** A parsed value can take twenty times the memory of its text, so the size of a file is not limit enough. */
export const maxJsonValues = 20_000_000;

/** Beyond this, a notebook takes long to open in a browser. */
export const maxCellsInPage = 10_000;

/** A file exceeds one of its limits. */
export class LimitError extends RangeError {
  override readonly name = "LimitError";
  /** The end of the message, which follows "FILE cannot be read:". */
  readonly reason: string;

  constructor(path: string, reason: string) {
    super(`${path} cannot be read: ${reason}.`);
    this.reason = reason;
  }
}

/** Why reading failed, to follow "FILE cannot be read:". */
export const reasonOf = (error: unknown): string =>
  error instanceof LimitError ? error.reason : (error as Error).message;

/** A size in whole megabytes, rounded up. */
export const inMegabytes = (bytes: number): string =>
  `${Math.ceil(bytes / megabyte).toLocaleString("en")} MB`;

/** @param size omitted for a stream, whose full size is unknown. */
export function tooLarge(path: string, { kind, bytes, advice }: FileLimit, size?: number): LimitError {
  const limit = inMegabytes(bytes);
  const reason =
    size === undefined || inMegabytes(size) === limit
      ? `it is larger than ${limit}, the limit for ${kind}`
      : `it is ${inMegabytes(size)}, and the limit for ${kind} is ${limit}`;
  return new LimitError(path, advice === undefined ? reason : `${reason}; ${advice}`);
}

/** @throws LimitError */
export function requireSize(path: string, size: number, limit: FileLimit): void {
  if (size > limit.bytes) throw tooLarge(path, limit, size);
}

/** @param things a plural, such as "cells". @throws LimitError */
export function requireCount(path: string, count: number, max: number, things: string): void {
  if (count <= max) return;
  const [found, limit] = [count, max].map((number) => number.toLocaleString("en"));
  throw new LimitError(path, `it has ${found} ${things}, and the limit is ${limit}`);
}

const [quote, backslash, comma, openList, closeList, openObject, closeObject] = Array.from(
  '"\\,[]{}',
  (character) => character.charCodeAt(0),
);

/**
 * Checks the nesting and the number of values of a JSON text without building any of them. Syntax errors are left to the
 * parser.
 *
 * @throws LimitError
 */
export function requireJsonLimits(path: string, text: string, { values = maxJsonValues }: FileLimit): void {
  let [depth, count] = [0, 1];
  for (let at = 0; at < text.length; at++) {
    const code = text.charCodeAt(at);
    if (code === quote) at = endOfString(text, at);
    else if (code === closeList || code === closeObject) depth = Math.max(0, depth - 1);
    else if (code === comma || code === openList || code === openObject) {
      if (code !== comma && ++depth > maxJsonDepth) throw tooDeep(path);
      if (++count > values)
        throw new LimitError(
          path,
          `it has more than ${values.toLocaleString("en")} values, which is the limit`,
        );
    }
  }
}

export const tooDeep = (path: string): LimitError =>
  new LimitError(path, `it is nested more than ${maxJsonDepth} levels deep, which is the limit`);

/** The index of the quote that closes the string at `start`, or the length of the text if there is none. */
function endOfString(text: string, start: number): number {
  for (let end = text.indexOf('"', start + 1); end >= 0; end = text.indexOf('"', end + 1)) {
    let before = end - 1;
    while (text.charCodeAt(before) === backslash) before--;
    if ((end - before) % 2 === 1) return end;
  }
  return text.length;
}

/** Whether arrays and objects are nested more than `levels` deep in a value. It recurses no further than that. */
export function isDeeperThan(levels: number, value: unknown): boolean {
  if (typeof value !== "object" || value === null) return false;
  return levels === 0 || Object.values(value).some((inner) => isDeeperThan(levels - 1, inner));
}
