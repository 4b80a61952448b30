import { totalmem } from "node:os";

/** The memory that this process may use, in bytes: the machine's, or the limit of its container if that is lower. */
export function usableMemory(): number {
  // Without a limit, Node reports 0 or a huge number, depending on the system.
  return Math.min(totalmem(), process.constrainedMemory() || Infinity);
}
