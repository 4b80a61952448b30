// The entry point of the thread that `guardThisProcess` starts.
import { writeSync } from "node:fs";
import { parentPort, workerData } from "node:worker_threads";
import { pollIntervalMs, StepRecord, type Overrun, type WatchedLimits } from "./step-record.ts";

export interface WatchdogSetup {
  readonly buffer: SharedArrayBuffer;
  readonly limits: WatchedLimits;
  readonly parent: number;
  /** The file descriptor on which the parent expects the reports, one on each line. */
  readonly pipe: number;
}

/** The processor time that the process has used since the watchdog started, in milliseconds, or the reason for killing it. */
export type WatchdogReport = number | Overrun;

const { buffer, limits, parent, pipe } = workerData as WatchdogSetup;
const record = new StepRecord(buffer);
const atStart = process.cpuUsage();
let reportedMs = 0;

const report = (news: WatchdogReport): void => void writeSync(pipe, `${JSON.stringify(news)}\n`);

/** @returns whether the process may go on. */
function poll(): boolean {
  const overrun = record.poll(limits, () => process.memoryUsage.rss());
  const { user, system } = process.cpuUsage(atStart);
  const usedMs = (user + system) / 1_000;
  if (overrun !== null) report(overrun);
  else if (usedMs - reportedMs >= pollIntervalMs) report((reportedMs = usedMs));
  // An orphan gets a new parent, except on Windows, where the system ends it.
  return overrun === null && process.ppid === parent;
}

setInterval(() => {
  let mayGoOn = false;
  try {
    mayGoOn = poll();
  } finally {
    // A report throws if the parent has gone.
    if (!mayGoOn) process.kill(process.pid, "SIGKILL");
  }
}, pollIntervalMs);
parentPort!.postMessage("started");
