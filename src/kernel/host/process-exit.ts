// Explains to the user why the cell process exited.
import type { ChildProcess } from "node:child_process";
import type { EndReason } from "../watchdog/protocol.ts";
import { plainError, type CellError, type StreamName } from "../worker/protocol.ts";

/** Matches the start of a V8 or Node crash report on stderr. The report goes to the log rather than to the user. */
const crashReportStart =
  /^(?:FATAL ERROR: |<--- Last few GCs|#\n# Fatal|-+ Native stack trace -+|Waiting for the debugger)/m;

/**
 * Captures output that bypasses `process.stdout` and goes straight to file descriptors 1 and 2, from native code or
 * from child processes that inherit them.
 *
 * @returns a function that returns the crash report from stderr, or the empty string.
 */
export function readNativeOutput(
  child: ChildProcess,
  onOutput: (stream: StreamName, text: string) => void,
): () => string {
  let crashReport = "";
  child.stdout?.setEncoding("utf8").on("data", (text: string) => onOutput("stdout", text));
  child.stderr?.setEncoding("utf8").on("data", (text: string) => {
    const start = crashReport === "" ? text.search(crashReportStart) : 0;
    const rest = start < 0 ? text : text.slice(0, start);
    if (rest !== "") onOutput("stderr", rest);
    crashReport += text.slice(rest.length);
  });
  return () => crashReport;
}

/** How the cell process exited, as seen by its parent. */
export interface ProcessExit {
  readonly code: number | null;
  readonly signal: NodeJS.Signals | null;
  /** The crash report of V8 or Node on stderr. */
  readonly crashReport: string;
  /** Why the process could not be started. */
  readonly startError?: string;
}

/** What the process reported about its own exit beforehand. */
export interface ExitReport {
  /** Reported by the watchdog. */
  readonly reason?: EndReason;
  /** The argument of process.exit(). */
  readonly exitCode?: number;
}

/** Signals that a process raises when it crashes, mostly in native code. */
const crashSignals = /^SIG(?:ABRT|BUS|FPE|ILL|SEGV|TRAP)$/;

/** Builds the error that tells the user why the process exited and all variables were lost. */
export function explainExit(end: ProcessExit, report: ExitReport, memoryLimitMb: number): CellError {
  if (end.startError !== undefined) {
    return plainError("ProcessError", `The process that runs the cells cannot be started: ${end.startError}`);
  }
  if (report.reason === "blocked")
    return variablesLost("Interrupted", "The cell was blocked in native code, so its process was killed.");
  if (
    report.reason === "out-of-memory" ||
    /heap out of memory|Array buffer allocation failed/i.test(end.crashReport)
  ) {
    return variablesLost("OutOfMemory", `The cell exceeded the memory limit of ${memoryLimitMb} MB.`);
  }
  if (report.exitCode !== undefined) {
    return variablesLost("ProcessExit", `The code called process.exit(${report.exitCode}).`);
  }
  const cause = end.signal ? `signal ${end.signal}` : `exit code ${end.code}`;
  if (end.signal === "SIGKILL") {
    return variablesLost(
      "ProcessKilled",
      `The process that runs the cells was killed (${cause}), perhaps because the system ran out of memory.`,
    );
  }
  return end.signal === null || crashSignals.test(end.signal)
    ? variablesLost("NativeCrash", `The process that runs the cells crashed (${cause}).`)
    : variablesLost("ProcessKilled", `The process that runs the cells was terminated by ${cause}.`);
}

function variablesLost(ename: string, evalue: string): CellError {
  const advice = "All variables are lost. The kernel has restarted; run the cells again from the top.";
  return plainError(ename, evalue, advice);
}
