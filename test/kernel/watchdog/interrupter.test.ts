import { expect, it } from "vitest";
import { Interrupter } from "../../../src/kernel/watchdog/interrupter.ts";
import type { FromWatchdogToCells } from "../../../src/kernel/watchdog/protocol.ts";
import { RunningCells } from "../../../src/kernel/worker/running-cells.ts";

/** An interrupter, and a thread of cells that hears it only when it is told to. */
function newWatchdog() {
  const runningCells = new RunningCells();
  const unheard: FromWatchdogToCells[] = [];
  const said: string[] = [];
  const interrupter = new Interrupter({
    runningCells,
    sendToCells: (message) => unheard.push(message),
    terminate: () => said.push("terminate"),
    interruptChildren: () => said.push("interrupt children"),
    onBlocked: () => said.push("blocked"),
  });
  const deliverMessages = (): void => {
    for (const message of unheard.splice(0)) {
      if (message.kind === "ping") runningCells.answerPing(message.serial);
      if (message.kind === "interrupt") {
        const cell = { id: message.cellId, shell: message.cellId - 1 };
        runningCells.end(cell);
        runningCells.reportEnd(cell);
        said.push(`gave up ${cell.id}`);
      }
    }
  };
  return { interrupter, runningCells, deliverMessages, said };
}

it("Interrupter stops a cell while an earlier interrupt is still pinging the thread", async () => {
  const { interrupter, runningCells, deliverMessages, said } = newWatchdog();
  interrupter.interrupt([], 0);
  const cell = { id: 1, shell: 0 };
  runningCells.begin(cell);
  interrupter.interrupt([cell], 1);
  await expect.poll(() => (deliverMessages(), said)).toContain("gave up 1");
});

it("Interrupter spares a cell that began after the interrupt was sent", async () => {
  const { interrupter, runningCells, said } = newWatchdog();
  runningCells.begin({ id: 1, shell: 0 });
  interrupter.interrupt([], 0);
  // Without a later cell, the same interrupt ends in terminations. After the second, the first watchdog has decided too.
  const control = newWatchdog();
  control.interrupter.interrupt([], 0);
  await expect.poll(() => control.said).toContain("interrupt children");
  expect(said).toEqual([]);
});

it("Interrupter stops a second cell while it is still stopping the first", async () => {
  const { interrupter, runningCells, deliverMessages, said } = newWatchdog();
  const [first, second] = [
    { id: 1, shell: 0 },
    { id: 2, shell: 1 },
  ];
  runningCells.begin(first);
  runningCells.begin(second);
  interrupter.interrupt([first], 2);
  interrupter.interrupt([second], 2);
  await expect.poll(() => (deliverMessages(), said)).toContain("gave up 1");
  await expect.poll(() => (deliverMessages(), said)).toContain("gave up 2");
});

it("Interrupter terminates an unresponsive cell, then interrupts its child processes", async () => {
  const { interrupter, runningCells, said } = newWatchdog();
  const cell = { id: 1, shell: 0 };
  runningCells.begin(cell);
  interrupter.interrupt([cell], 1);
  await expect.poll(() => said).toContain("interrupt children");
  expect(said[0]).toBe("terminate");
  expect(runningCells.isTerminating(cell)).toBe(true);
  runningCells.end(cell);
  runningCells.reportEnd(cell);
});
