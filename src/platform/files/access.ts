/** What to do and what to say when the file system refuses access to a file. */
import { setTimeout as sleep } from "node:timers/promises";
import { isNotFound, LimitError } from "./limits.ts";
import { notFoundMessage } from "./not-found.ts";

/**
 * The file system has refused to read, write or move a file. This says nothing about the file's contents, and the next
 * attempt may succeed, so a caller must not treat the file as damaged.
 */
export class AccessError extends Error {
  override readonly name = "AccessError";
  readonly path: string;
  readonly code: string | undefined;
  readonly syscall: string | undefined;
  /** The part of the message that follows "FILE cannot be read:". */
  readonly reason: string;

  constructor(path: string, action: Action, cause: NodeJS.ErrnoException) {
    const reason = describeFileError(cause);
    const isMissing = action === "read" && isNotFound(cause);
    super(isMissing ? notFoundMessage("File", path) : `${path} cannot be ${action}: ${reason}.`, { cause });
    [this.path, this.code, this.syscall, this.reason] = [path, cause.code, cause.syscall, reason];
  }
}

type Action = "read" | "written" | "moved";

/** Whether the operating system reported this error, rather than our code or a parser. */
export const isSystemError = (error: unknown): error is NodeJS.ErrnoException =>
  (error as NodeJS.ErrnoException | null)?.syscall !== undefined;

/** Converts an error of the file system to an AccessError. Other errors are returned unchanged. */
export const asAccessError = (path: string, action: Action, error: unknown): unknown =>
  isSystemError(error) ? new AccessError(path, action, error) : error;

/** Describes why a file cannot be read or written, as a clause to follow a colon. */
export function describeFileError(error: unknown): string {
  if (error instanceof LimitError || error instanceof AccessError) return error.reason;
  const { code, message, syscall } = error as NodeJS.ErrnoException;
  // This happens under `/proc` and similar file systems, and for a missing drive on Windows.
  if (code === "ENOENT" && syscall === "mkdir") return "a folder cannot be created there";
  // Windows gives the same code for replacing an open file as for missing permissions.
  if (code === "EPERM" && process.platform === "win32")
    return "it is in use or protected (EPERM); close the program that has it open, or check its permissions";
  const reason = code !== undefined && Object.hasOwn(reasonsByCode, code) ? reasonsByCode[code] : undefined;
  return reason ?? message;
}

export const inUseReason = "it is in use; close the program that has it open";

const reasonsByCode: Readonly<Record<string, string>> = {
  ENOENT: "no such file or folder",
  EISDIR: "it is a folder",
  ENOTDIR: "part of its path is a file, not a folder",
  EEXIST: "a file with that name already exists",
  EACCES: "permission denied (EACCES)",
  EBUSY: inUseReason,
  EPERM: "operation not permitted (EPERM)",
  EROFS: "the file system is read-only",
  ENOSPC: "the disk is full",
  EDQUOT: "the disk quota is exceeded",
  EFBIG: "the file is too large for this file system",
};

/**
 * Whether this is an error that Windows reports while a virus scanner, OneDrive or an editor holds a lock on a file. It
 * can also mean missing permissions.
 */
export const mayBeLocked = (error: unknown): boolean =>
  ["EBUSY", "EPERM", "EACCES"].includes((error as NodeJS.ErrnoException | null)?.code ?? "");

/** The delay before each retry, in milliseconds; about a second in total. */
const retryDelaysMs = [10, 20, 40, 80, 160, 300, 400] as const;

/** Retries `work` for about a second while another program has locked the file, and then throws its last error. */
export async function retryWhileLocked<T>(work: () => Promise<T>): Promise<T> {
  for (const delayMs of retryDelaysMs) {
    try {
      return await work();
    } catch (error) {
      if (!mayBeLocked(error)) throw error;
      await sleep(delayMs);
    }
  }
  return work();
}

/** Like {@link retryWhileLocked}, but blocks the thread while it waits. */
export function retryWhileLockedSync<T>(work: () => T): T {
  for (const delayMs of retryDelaysMs) {
    try {
      return work();
    } catch (error) {
      if (!mayBeLocked(error)) throw error;
      Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, delayMs);
    }
  }
  return work();
}
