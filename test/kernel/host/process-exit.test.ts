import { expect, it } from "vitest";
import { explainExit, type ExitReport, type ProcessExit } from "../../../src/kernel/host/process-exit.ts";
import { stdio } from "../../../src/kernel/host/cell-supervisor.ts";
import { pipes } from "../../../src/kernel/ipc.ts";

const died: ProcessExit = { code: null, signal: "SIGABRT", crashReport: "" };

it.each<[string, Partial<ProcessExit>, ExitReport, string]>([
  ["the watchdog's memory limit", {}, { reason: "out-of-memory" }, "OutOfMemory"],
  ["the watchdog kills a blocked process", {}, { reason: "blocked" }, "Interrupted"],
  [
    "V8's heap limit",
    { crashReport: "FATAL ERROR: Reached heap limit Allocation failed - JavaScript heap out of memory" },
    {},
    "OutOfMemory",
  ],
  ["process.exit", { code: 3, signal: null }, { exitCode: 3 }, "ProcessExit"],
  ["SIGABRT", {}, {}, "NativeCrash"],
  ["a Windows access violation", { code: 0xc0000005, signal: null }, {}, "NativeCrash"],
  ["SIGKILL", { signal: "SIGKILL" }, {}, "ProcessKilled"],
  ["SIGTERM", { signal: "SIGTERM" }, {}, "ProcessKilled"],
])("explainExit reports the cause and the loss of variables after %s", (_, end, announced, ename) => {
  const error = explainExit({ ...died, ...end }, announced, 100);
  expect(error.ename).toBe(ename);
  expect(error.traceback.at(-1)).toMatch(/^All variables are lost/);
});

it("stdio makes the watchdog's pipe overlapped for Windows, and the cells' pipe synchronous", () => {
  expect(stdio()[pipes.watchdog]).toBe("overlapped");
  expect(stdio()[pipes.fromCells]).toBe("pipe");
});
