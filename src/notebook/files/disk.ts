import { existsSync, mkdirSync, statSync } from "node:fs";
import { rename } from "node:fs/promises";
import { dirname, resolve } from "node:path";
import { setTimeout as sleep } from "node:timers/promises";
import writeFileAtomic from "write-file-atomic";

/**
 * Replaces a file atomically: readers see the old text or the new one. Retries for a moment if another
 * program has locked it.
 */
export async function writeAtomically(path: string, text: string | Buffer): Promise<void> {
  await retryWhileLocked(() => writeFileAtomic(path, text));
}

/** Renames a file. Retries for a moment if another program has locked it. */
export async function moveFile(from: string, to: string): Promise<void> {
  await retryWhileLocked(() => rename(from, to));
}

/**
 * The errors on Windows while a virus scanner, OneDrive or an editor has locked a file. The same codes can
 * mean missing permissions, so the error of the last attempt is thrown.
 */
const lockedCodes: ReadonlySet<string | undefined> = new Set(["EBUSY", "EPERM", "EACCES"]);

/** The delay before each further attempt, in milliseconds; about a second in total. */
const retryDelaysMs = [10, 20, 40, 80, 160, 300, 400] as const;

/** Retries `work` for about a second while another program has locked the file. */
export async function retryWhileLocked<T>(work: () => Promise<T>): Promise<T> {
  for (const pause of retryDelaysMs) {
    try {
      return await work();
    } catch (error) {
      if (!lockedCodes.has((error as NodeJS.ErrnoException).code)) throw error;
      await sleep(pause);
    }
  }
  return work();
}

interface FolderOptions {
  /** The permissions of new folders; ignored on Windows. */
  readonly mode?: number;
}

/**
 * Creates a folder and its missing parents.
 *
 * Node's `mkdir` with `recursive` never returns if an existing parent does not accept new folders, such as
 * `/proc` on Linux.
 */
export function makeFolder(path: string, options: FolderOptions = {}): void {
  const folder = resolve(path);
  if (isFolder(folder)) return;
  // If a file is in the way, mkdirSync below reports it.
  if (!existsSync(dirname(folder))) makeFolder(dirname(folder), options);
  try {
    mkdirSync(folder, options);
  } catch (error) {
    // Another process may have created it meanwhile.
    if ((error as NodeJS.ErrnoException).code !== "EEXIST" || !isFolder(folder)) throw error;
  }
}

function isFolder(path: string): boolean {
  return statSync(path, { throwIfNoEntry: false })?.isDirectory() === true;
}

/**
 * Whether two absolute paths are equal. Node writes drive letters in upper case; editors and compilers on
 * Windows also write them in lower case.
 */
export function isSamePath(a: string, b: string): boolean {
  return withoutCaseOfDrive(a) === withoutCaseOfDrive(b);
}

function withoutCaseOfDrive(path: string): string {
  return path.replace(/^[A-Z]:(?=[\\/])/, (drive) => drive.toLowerCase());
}
