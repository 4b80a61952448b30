/** Reads regular files within their limits. It imports little, because the process of the cells loads it at its start. */
import { readFileSync, statSync, type Stats } from "node:fs";
import { fileLimits, LimitError, requireSize, type FileLimit } from "./limits.ts";
import { decodeText, withUnixLineEnds } from "./text.ts";

/** @throws LimitError, or the error of the file system. */
export function readBytesSync(path: string, limit: FileLimit): Buffer {
  checkedSize(path, statSync(path), { ...limit, allowsPipes: false });
  return readFileSync(path);
}

/** Reads a text file in the encoding of its editor, with `\n` as line breaks. */
export function readTextSync(path: string): string {
  return withUnixLineEnds(decodeText(readBytesSync(path, fileLimits.text)).text);
}

/** Reads a module or a manifest as Node does: in UTF-8, and otherwise unchanged. */
export const readModule = (path: string): string => readBytesSync(path, fileLimits.module).toString();

/**
 * The size of a regular file, and 0 for anything else. Reading a folder fails later, with the system's own error.
 *
 * @throws LimitError
 */
export function checkedSize(path: string, found: Stats, limit: FileLimit): number {
  if (found.isFile()) {
    requireSize(path, found.size, limit);
    return found.size;
  }
  if (found.isDirectory() || limit.allowsPipes === true) return 0;
  throw new LimitError(path, "it is a pipe or a device, not a regular file");
}
