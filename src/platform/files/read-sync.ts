/**
 * Reads regular files synchronously, within their limits. The kernel loads this module at startup, so it has few
 * imports.
 */
import { closeSync, openSync, readFileSync, statSync, type Stats } from "node:fs";
import { asAccessError, mayBeLocked, retryWhileLockedSync } from "./access.ts";
import { fileLimits, LimitError, requireSize, type FileLimit } from "./limits.ts";
import { decodeText, withUnixLineEnds } from "./text.ts";

/** Retries briefly if another program has locked the file. @throws LimitError, AccessError */
export function readBytesSync(path: string, limit: FileLimit): Buffer {
  try {
    return retryWhileLockedSync(() => {
      checkFileSize(path, statSync(path), { ...limit, allowsPipes: false });
      return readFileSync(path);
    });
  } catch (error) {
    throw asAccessError(path, "read", error);
  }
}

/** Whether a regular file is locked at this moment. */
export function isLocked(path: string): boolean {
  try {
    closeSync(openSync(path, "r"));
    return false;
  } catch (error) {
    return mayBeLocked(error);
  }
}

/** Reads a text file, detecting its encoding and normalising line breaks to `\n`. */
export function readTextSync(path: string): string {
  return withUnixLineEnds(decodeText(readBytesSync(path, fileLimits.text)).text);
}

/** Reads a module or a package.json as Node does: as UTF-8, without any normalisation. */
export const readModule = (path: string): string => readBytesSync(path, fileLimits.module).toString();

/**
 * Checks a file's type and size against the limit.
 *
 * @returns the size of a regular file, or 0 for anything else. Reading a folder fails later, with the system's own
 * error.
 * @throws LimitError
 */
export function checkFileSize(path: string, stats: Stats, limit: FileLimit): number {
  if (stats.isFile()) {
    requireSize(path, stats.size, limit);
    return stats.size;
  }
  if (stats.isDirectory() || limit.allowsPipes === true) return 0;
  throw new LimitError(path, "it is a pipe or a device, not a regular file");
}
