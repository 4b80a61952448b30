import { setFlagsFromString } from "node:v8";

/**
 * Call this in a thread that may have to be terminated, after loading our own code, whose cache the flag invalidates.
 *
 * When V8 unrolls loops, it drops the check for interrupts from some endless ones, such as
 * `for (; flag;) list.push(new Array(1000).fill(1))`. Such a thread can be stopped neither by
 * `terminate` nor by its heap limit, and it keeps the process from exiting.
 */
export function keepLoopsInterruptible(): void {
  setFlagsFromString("--no-turboshaft-loop-unrolling");
}
