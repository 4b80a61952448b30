// Guards a child process that runs a user's code on its main thread.
import type { ChildProcess } from "node:child_process";
import { extname } from "node:path";
import type { Readable } from "node:stream";
import { Worker } from "node:worker_threads";
import { stepLimits } from "../../engine/check/index.ts";
import { limitOutput } from "./output.ts";
import { StepRecord, type Overrun } from "./step-record.ts";
import type { WatchdogSetup } from "./watchdog.ts";

/** The parent has to open a pipe at this index of the child's `stdio`. */
const pipe = 4;

/**
 * Starts a thread that kills this process when a recorded step exceeds a limit, or when the parent has gone. A main thread in
 * an endless loop would notice neither.
 */
export function guardThisProcess(seconds: number = stepLimits.seconds): StepRecord {
  const record = new StepRecord();
  const limits = { seconds, megabytes: stepLimits.megabytes };
  const workerData: WatchdogSetup = { buffer: record.buffer, limits, parent: process.ppid, pipe };
  new Worker(new URL(`./watchdog${extname(import.meta.url)}`, import.meta.url), { workerData }).unref();
  limitOutput(record);
  return record;
}

/** Resolves when a guarded child has ended, with the step that it was killed for, if any. */
export function overrunOf(child: ChildProcess): Promise<Overrun | null> {
  let text = "";
  (child.stdio[pipe] as Readable | null)?.setEncoding("utf8").on("data", (part: string) => (text += part));
  return new Promise((resolve) =>
    child.once("close", () => resolve(text === "" ? null : (JSON.parse(text) as Overrun))),
  );
}

/** Whether V8 has aborted a process because its heap was full. Windows reports that as an exit code. */
export const ranOutOfMemory = ({ exitCode, signalCode }: ChildProcess): boolean =>
  signalCode === "SIGABRT" || exitCode === 134;
