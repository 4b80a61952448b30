import { expect, it } from "vitest";
import { RunningCells } from "../../../src/kernel/worker/running-cells.ts";

const inMainShell = (id: number) => ({ id, shell: 0 });

it("RunningCells marks only the running cell for termination", () => {
  const runningCells = new RunningCells();
  expect(runningCells.markForTermination(inMainShell(0)), "the thread still boots").toBe(false);
  runningCells.begin(inMainShell(0));
  expect(runningCells.markForTermination(inMainShell(1)), "another cell").toBe(false);
  expect(runningCells.markForTermination(inMainShell(0))).toBe(true);
  expect(runningCells.markForTermination(inMainShell(0)), "again, if the first did not help").toBe(true);
});

it("RunningCells.end returns whether a termination is pending", () => {
  const watchdog = new RunningCells();
  const cellThread = new RunningCells(watchdog.buffer);
  cellThread.begin(inMainShell(7));
  expect(cellThread.end(inMainShell(7)), "nobody interrupted").toBe(false);
  cellThread.begin(inMainShell(8));
  watchdog.markForTermination(inMainShell(8));
  expect(cellThread.end(inMainShell(8))).toBe(true);
  expect(watchdog.markForTermination(inMainShell(8)), "the cell is over").toBe(false);
});

it("RunningCells tracks the cells of different shells independently", async () => {
  const runningCells = new RunningCells();
  const long = { id: 5, shell: 0 };
  const short = { id: 6, shell: 31 };
  runningCells.begin(short);
  runningCells.begin(long);
  expect(runningCells.markForTermination(long)).toBe(true);
  expect(runningCells.end(short), "the other was marked").toBe(false);
  runningCells.reportEnd(short);
  expect(await runningCells.isReportedWithin(short, 0)).toBe(true);
  expect(await runningCells.isReportedWithin(long, 0)).toBe(false);
  expect(await runningCells.isRunningWithin(0)).toBe(true);
  expect(runningCells.end(long)).toBe(true);
  runningCells.reportEnd(long);
  expect(await runningCells.isReportedWithin(long, 0)).toBe(true);
  expect(await runningCells.isRunningWithin(0)).toBe(false);
});

it("RunningCells wakes a waiter when a cell starts in any shell", async () => {
  const runningCells = new RunningCells();
  const waiting = runningCells.isRunningWithin(10_000);
  runningCells.begin({ id: 0, shell: 3 });
  expect(await waiting).toBe(true);
});

it("RunningCells lets the watchdog wait for a cell's outcome and detect a busy thread", async () => {
  const runningCells = new RunningCells();
  runningCells.begin(inMainShell(3));
  expect(await runningCells.isReportedWithin(inMainShell(3), 5)).toBe(false);
  const isOver = runningCells.isReportedWithin(inMainShell(3), 10_000);
  runningCells.end(inMainShell(3));
  runningCells.reportEnd(inMainShell(3));
  expect(await isOver).toBe(true);
  expect(await runningCells.isAnsweredWithin(1, 5)).toBe(false);
  const answered = runningCells.isAnsweredWithin(1, 10_000);
  runningCells.answerPing(1);
  expect(await answered).toBe(true);
  expect(runningCells.hasAnswered(1)).toBe(true);
});
