import { chmodSync, closeSync, openSync, readFileSync, statSync } from "node:fs";
import { skipping } from "./needs.ts";

/** libuv's flag for opening a file on Windows without sharing it. */
const withoutSharing = 0x10000000;

/**
 * Makes a file unreadable: with a real lock on Windows, and elsewhere by removing its permissions.
 *
 * @returns a function that makes it readable again.
 */
export function lock(file: string): () => void {
  if (process.platform === "win32") {
    const descriptor = openSync(file, withoutSharing);
    return () => closeSync(descriptor);
  }
  const { mode } = statSync(file);
  chmodSync(file, 0);
  return () => chmodSync(file, mode);
}

export async function whileLocked<T>(file: string, work: () => T | Promise<T>): Promise<T> {
  const unlock = lock(file);
  try {
    return await work();
  } finally {
    unlock();
  }
}

/** How a message explains why a file cannot be read after {@link lock}. */
export const lockReason =
  process.platform === "win32" ? "close the program that has it open" : "permission denied";

/** Whether this process may read any file. On Linux, that is the capability CAP_DAC_OVERRIDE, which root can give up. */
export const ignoresPermissions =
  process.platform === "linux"
    ? /^CapEff:.*[2367abef]$/m.test(readFileSync("/proc/self/status", "utf8"))
    : process.getuid?.() === 0;

export const needsLocks = skipping(
  ignoresPermissions
    ? "root can read every file: on Linux, without-privileges.slow.test.ts runs them"
    : undefined,
);
