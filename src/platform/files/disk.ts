import { existsSync, mkdirSync, statSync } from "node:fs";
import { rename } from "node:fs/promises";
import { dirname, resolve } from "node:path";
import { setTimeout as sleep } from "node:timers/promises";
import writeFileAtomic from "write-file-atomic";
import { asidePath } from "./aside.ts";

/**
 * Replaces a file atomically, so that readers see either the old contents or the new. Retries briefly if another
 * program has locked the file.
 */
export async function writeAtomically(path: string, text: string | Buffer): Promise<void> {
  await retryWhileLocked(() => writeFileAtomic(path, text));
}

/** Renames a file, retrying briefly if another program has locked it. */
export async function moveFile(from: string, to: string): Promise<void> {
  await retryWhileLocked(() => rename(from, to));
}

/** Renames a damaged file, and returns its new path. */
export async function setAside(file: string): Promise<string> {
  const aside = asidePath(file, existsSync);
  await moveFile(file, aside);
  return aside;
}

/**
 * The error codes that Windows reports while a virus scanner, OneDrive or an editor holds a lock on a file. They can
 * also mean missing permissions, so the error of the last attempt is rethrown.
 */
const lockedCodes: ReadonlySet<string | undefined> = new Set(["EBUSY", "EPERM", "EACCES"]);

/** The delay before each retry, in milliseconds; about a second in total. */
const retryDelaysMs = [10, 20, 40, 80, 160, 300, 400] as const;

/** Retries `work` for about a second while another program has locked the file. */
export async function retryWhileLocked<T>(work: () => Promise<T>): Promise<T> {
  for (const delayMs of retryDelaysMs) {
    try {
      return await work();
    } catch (error) {
      if (!lockedCodes.has((error as NodeJS.ErrnoException).code)) throw error;
      await sleep(delayMs);
    }
  }
  return work();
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
