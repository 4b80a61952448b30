// The entry point of the thread that `guardThisProcess` starts.
import { writeSync } from "node:fs";
import { workerData } from "node:worker_threads";
import { pollIntervalMs, StepRecord, type WatchedLimits } from "./step-record.ts";

export interface WatchdogSetup {
  readonly buffer: SharedArrayBuffer;
  readonly limits: WatchedLimits;
  readonly parent: number;
  /** The file descriptor on which the parent expects an overrun. */
  readonly pipe: number;
}

const { buffer, limits, parent, pipe } = workerData as WatchdogSetup;
const record = new StepRecord(buffer);

setInterval(() => {
  const overrun = record.poll(limits, () => process.memoryUsage.rss());
  // An orphan gets a new parent, except on Windows, where the system ends it.
  if (overrun === null && process.ppid === parent) return;
  try {
    if (overrun !== null) writeSync(pipe, JSON.stringify(overrun));
  } finally {
    process.kill(process.pid, "SIGKILL");
  }
}, pollIntervalMs);
