import { expect, it } from "vitest";
import {
  explainExit,
  type ExitReport,
  type ProcessExit,
} from "../../../../src/notebook/kernel/host/process-exit.ts";
import { stdio } from "../../../../src/notebook/kernel/host/cell-supervisor.ts";
import { pipes } from "../../../../src/notebook/kernel/ipc.ts";

const died: ProcessExit = { code: null, signal: "SIGABRT", crashReport: "" };

it.each<[string, Partial<ProcessExit>, ExitReport, string]>([
  ["the watchdog told", {}, { reason: "out-of-memory" }, "OutOfMemory"],
  ["the watchdog told", {}, { reason: "blocked" }, "Interrupted"],
  [
    "V8 gave up first",
    { crashReport: "FATAL ERROR: Reached heap limit Allocation failed - JavaScript heap out of memory" },
    {},
    "OutOfMemory",
  ],
  ["it was asked to", { code: 3, signal: null }, { exitCode: 3 }, "ProcessExit"],
  ["it aborted", {}, {}, "NativeCrash"],
  ["an exception of Windows", { code: 0xc0000005, signal: null }, {}, "NativeCrash"],
  ["killed", { signal: "SIGKILL" }, {}, "ProcessKilled"],
  ["ended by another", { signal: "SIGTERM" }, {}, "ProcessKilled"],
])("%s: says so, and that the variables are lost", (_, end, announced, ename) => {
  const error = explainExit({ ...died, ...end }, announced, 100);
  expect(error.ename).toBe(ename);
  expect(error.traceback.at(-1)).toMatch(/^All variables are lost/);
});

it("on Windows the watchdog reads and writes its pipe at once, and cells write theirs synchronously", () => {
  expect(stdio()[pipes.watchdog]).toBe("overlapped");
  expect(stdio()[pipes.fromCells]).toBe("pipe");
});
