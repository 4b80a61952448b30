import { existsSync, mkdirSync, statSync } from "node:fs";
import { rename } from "node:fs/promises";
import { dirname, resolve } from "node:path";
import writeFileAtomic from "write-file-atomic";
import { asAccessError, retryWhileLocked } from "./access.ts";
import { asidePath } from "./aside.ts";

/**
 * Replaces a file atomically, so that readers see either the old contents or the new. Retries briefly if another
 * program has locked the file.
 *
 * @throws AccessError
 */
export async function writeAtomically(path: string, text: string | Buffer): Promise<void> {
  await retryWhileLocked(() => writeFileAtomic(path, text)).catch((error: unknown) => {
    throw asAccessError(path, "written", error);
  });
}

/** Renames a file, retrying briefly if another program has locked it. @throws AccessError */
export async function moveFile(from: string, to: string): Promise<void> {
  await retryWhileLocked(() => rename(from, to)).catch((error: unknown) => {
    throw asAccessError(from, "moved", error);
  });
}

/** Renames a damaged file, and returns its new path. */
export async function setAside(file: string): Promise<string> {
  const aside = asidePath(file, existsSync);
  await moveFile(file, aside);
  return aside;
}

interface FolderOptions {
  /** The permissions of new folders; ignored on Windows. */
  readonly mode?: number;
}

/**
 * Creates a folder and any missing parents. This avoids Node's recursive `mkdir`, which never returns if an existing
 * parent does not allow new folders (`/proc` on Linux, for example).
 */
export function makeFolder(path: string, options: FolderOptions = {}): void {
  const folder = resolve(path);
  if (isFolder(folder)) return;
  // If a file is in the way, mkdirSync below reports it.
  if (!existsSync(dirname(folder))) makeFolder(dirname(folder), options);
  try {
    mkdirSync(folder, options);
  } catch (error) {
    // Another process may have created it in the meantime.
    if ((error as NodeJS.ErrnoException).code !== "EEXIST" || !isFolder(folder)) throw error;
  }
}

function isFolder(path: string): boolean {
  return statSync(path, { throwIfNoEntry: false })?.isDirectory() === true;
}

/**
 * Compares two absolute paths, ignoring the case of a Windows drive letter: Node writes it in upper case, whereas
 * editors and compilers may write it in lower case.
 */
export function isSamePath(a: string, b: string): boolean {
  return normaliseDriveLetter(a) === normaliseDriveLetter(b);
}

function normaliseDriveLetter(path: string): string {
  return path.replace(/^[A-Z]:(?=[\\/])/, (drive) => drive.toLowerCase());
}
