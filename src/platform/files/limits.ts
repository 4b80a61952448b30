/**
 * The limits on the files that we read, as documented in docs/limits.md. This module does no I/O, because browser code
 * uses it too.
 */
import { findConflictMarker } from "../../text/index.ts";

export interface FileLimit {
  /** The kind of file as messages name it, such as "a notebook". */
  readonly kind: string;
  readonly bytes: number;
  /**
   * Whether the file may be a pipe or a device. This is only allowed for paths that the user names, because reading a
   * pipe can block forever.
   */
  readonly allowsPipes?: boolean;
  /** The maximum number of JSON values in the file. Default: {@link maxJsonValues}. */
  readonly values?: number;
  /** What the user can do about a file that is too large. */
  readonly advice?: string;
}

const megabyte = 2 ** 20;

/** The maximum length of a string in V8, which is 24 bytes short of 512 MB. */
const maxStringLength = 512 * megabyte - 24;

export const fileLimits = {
  text: { kind: "a text file", bytes: 16 * megabyte },
  source: { kind: "source code", bytes: 16 * megabyte, allowsPipes: true },
  module: { kind: "a module", bytes: maxStringLength },
  fetchedModule: { kind: "a module imported by URL", bytes: 64 * megabyte },
  connection: { kind: "a connection file", bytes: megabyte, allowsPipes: true },
  certificate: { kind: "a certificate or key", bytes: megabyte, allowsPipes: true },
  notebook: {
    kind: "a notebook",
    bytes: 256 * megabyte,
    allowsPipes: true,
    advice: "clear its outputs, or keep its data in separate files",
  },
  picture: { kind: "an image", bytes: 64 * megabyte },
  workFile: { kind: "a work file", bytes: maxStringLength, allowsPipes: true },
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
  attachment: { kind: "an exercise file", bytes: 64 * megabyte },
  report: { kind: "a grading report", bytes: maxStringLength, allowsPipes: true, values: 50_000_000 },
  evening: { kind: "a saved game", bytes: 16 * megabyte, values: 2_000_000 },
  savedRun: { kind: "a saved run", bytes: 64 * megabyte, allowsPipes: true },
  // Node cannot read or write 2 GB or more in a single call.
  savedSearch: { kind: "a saved search", bytes: 2_047 * megabyte, allowsPipes: true },
  history: {
    kind: "a history",
    bytes: maxStringLength,
    allowsPipes: true,
    advice: "check only part of it, such as a single key",
  },
  sweep: {
    kind: "the result of an experiment",
    bytes: maxStringLength,
    allowsPipes: true,
    values: 50_000_000,
  },
  line: { kind: "a line of standard input", bytes: 64 * megabyte },
  cache: { kind: "a cache file", bytes: maxStringLength },
} as const satisfies Readonly<Record<string, FileLimit>>;

/** The maximum nesting depth of JSON. Recursive code, such as `JSON.stringify`, overflows the stack at a few thousand levels. */
export const maxJsonDepth = 500;

/**
 * The default limit on the number of values in a JSON file. Parsed JSON can take twenty times as much memory as its text,
 * so limiting the file size is not enough.
 */
export const maxJsonValues = 20_000_000;

/** A notebook with more cells than this takes too long to open in a browser. */
export const maxCellsInPage = 10_000;

/** Thrown when a file exceeds one of its limits, or is otherwise rejected before it is parsed. */
export class LimitError extends RangeError {
  override readonly name = "LimitError";
  /** The part of the message that follows "FILE cannot be read:". */
  readonly reason: string;

  constructor(path: string, reason: string) {
    super(`${path} cannot be read: ${reason}.`);
    this.reason = reason;
  }
}

/** Whether a file system error means that the path, or one of its parent folders, does not exist. */
export function isNotFound(error: unknown): boolean {
  const { code } = error as { readonly code?: unknown };
  return code === "ENOENT" || code === "ENOTDIR";
}

/** Formats a size in whole megabytes, rounded up. */
export const formatMegabytes = (bytes: number): string =>
  `${Math.ceil(bytes / megabyte).toLocaleString("en")} MB`;

/**
 * Creates the error for a file that exceeds its size limit.
 *
 * @param size omitted for a stream, whose full size is unknown.
 */
export function tooLarge(path: string, { kind, bytes, advice }: FileLimit, size?: number): LimitError {
  const limit = formatMegabytes(bytes);
  const reason =
    size === undefined || formatMegabytes(size) === limit
      ? `it is larger than ${limit}, the limit for ${kind}`
      : `it is ${formatMegabytes(size)}, and the limit for ${kind} is ${limit}`;
  return new LimitError(path, advice === undefined ? reason : `${reason}; ${advice}`);
}

/** @throws LimitError if `size` exceeds the limit. */
export function requireSize(path: string, size: number, limit: FileLimit): void {
  if (size > limit.bytes) throw tooLarge(path, limit, size);
}

/**
 * @param noun what is counted, as a plural noun such as "cells".
 * @throws LimitError if `count` exceeds `max`.
 */
export function requireCount(path: string, count: number, max: number, noun: string): void {
  if (count <= max) return;
  const [found, limit] = [count, max].map((number) => number.toLocaleString("en"));
  throw new LimitError(path, `it has ${found} ${noun}, and the limit is ${limit}`);
}

const [quote, backslash, comma, openList, closeList, openObject, closeObject] = Array.from(
  '"\\,[]{}',
  (character) => character.charCodeAt(0),
);

/**
 * Checks the nesting depth and the number of values of a JSON document without parsing it. Syntax errors are left to
 * the parser, except for Git's conflict markers, which valid JSON cannot contain.
 *
 * @throws LimitError
 */
export function requireJsonLimits(path: string, text: string, { values = maxJsonValues }: FileLimit): void {
  const conflict = findConflictMarker(text);
  if (conflict) throw new LimitError(path, conflict.reason);
  let [depth, count] = [0, 1];
  for (let index = 0; index < text.length; index++) {
    const code = text.charCodeAt(index);
    if (code === quote) index = endOfString(text, index);
    else if (code === closeList || code === closeObject) depth = Math.max(0, depth - 1);
    else if (code === comma || code === openList || code === openObject) {
      if (code !== comma && ++depth > maxJsonDepth) throw tooDeep(path);
      if (++count > values)
        throw new LimitError(path, `it exceeds the limit of ${values.toLocaleString("en")} values`);
    }
  }
}

export const tooDeep = (path: string): LimitError =>
  new LimitError(path, `it exceeds the limit of ${maxJsonDepth} levels of nesting`);

/** The index of the quote that closes the string at `start`, or the length of the text if there is none. */
function endOfString(text: string, start: number): number {
  for (let end = text.indexOf('"', start + 1); end >= 0; end = text.indexOf('"', end + 1)) {
    let before = end - 1;
    while (text.charCodeAt(before) === backslash) before--;
    if ((end - before) % 2 === 1) return end;
  }
  return text.length;
}

/** Whether `value` nests arrays and objects more than `levels` deep. Never recurses deeper than that itself. */
export function isDeeperThan(levels: number, value: unknown): boolean {
  if (typeof value !== "object" || value === null) return false;
  return levels === 0 || Object.values(value).some((inner) => isDeeperThan(levels - 1, inner));
}
