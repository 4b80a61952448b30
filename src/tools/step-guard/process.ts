// Guards a child process that runs a user's code on its main thread.
import type { ChildProcess } from "node:child_process";
import { once } from "node:events";
import { extname } from "node:path";
import { createInterface } from "node:readline";
import type { Readable } from "node:stream";
import { Worker } from "node:worker_threads";
import { stepLimits } from "../../engine/check/index.ts";
import { limitOutput } from "./output.ts";
import { StepRecord, type Overrun } from "./step-record.ts";
import type { WatchdogReport, WatchdogSetup } from "./watchdog.ts";

/** The parent has to open a pipe at this index of the child's `stdio`. */
const pipe = 4;

/**
 * Starts a thread that kills this process when a recorded step exceeds a limit, or when the parent has gone. A main thread in
 * an endless loop would notice neither. The thread also reports the processor time, which only Linux lets a parent read.
 *
 * `started` is rejected if the thread fails to start. Await it if the code that runs next may hang.
 */
export function guardThisProcess(seconds: number = stepLimits.seconds): {
  readonly record: StepRecord;
  readonly started: Promise<unknown>;
} {
  const record = new StepRecord();
  const limits = { seconds, megabytes: stepLimits.megabytes };
  const workerData: WatchdogSetup = { buffer: record.buffer, limits, parent: process.ppid, pipe };
  const watchdog = new Worker(new URL(`./watchdog${extname(import.meta.url)}`, import.meta.url), {
    workerData,
  });
  watchdog.unref();
  limitOutput(record);
  return { record, started: once(watchdog, "message") };
}

/** What the parent learns from the watchdog of a guarded child. */
export interface GuardReports {
  /** The processor time that the child has used under guard, in milliseconds. */
  readonly processorTime: () => number;
  /** Resolves when the child has ended, with the step that it was killed for, if any. */
  readonly overrun: Promise<Overrun | null>;
}

export function listenToGuard(child: ChildProcess): GuardReports {
  let usedMs = 0;
  let overrun: Overrun | null = null;
  const input = child.stdio[pipe] as Readable | null;
  if (input)
    createInterface({ input }).on("line", (line) => {
      const report = JSON.parse(line) as WatchdogReport;
      if (typeof report === "number") usedMs = report;
      else overrun = report;
    });
  return {
    processorTime: () => usedMs,
    overrun: new Promise((resolve) => child.once("close", () => resolve(overrun))),
  };
}

/** Whether V8 has aborted a process because its heap was full. Windows reports that as an exit code. */
export const ranOutOfMemory = ({ exitCode, signalCode }: ChildProcess): boolean =>
  signalCode === "SIGABRT" || exitCode === 134;
