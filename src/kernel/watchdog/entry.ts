import { Socket } from "node:net";
import { parentPort, workerData } from "node:worker_threads";
import { InspectorRelay } from "../debugger/inspector.ts";
import { encodeFrame, readFrames, pipes } from "../ipc.ts";
import {
  deliver,
  type EndReason,
  type FromWatchdog,
  type FromWatchdogToCells,
  type WatchdogSetup,
  type ToWatchdog,
} from "./protocol.ts";
import { RunningCells } from "../worker/running-cells.ts";
import { endProcess } from "../process-group.ts";
import { Interrupter } from "./interrupter.ts";
import { Session } from "node:inspector";
import { setTimeout as sleep } from "node:timers/promises";

/**
 * The entry point of the watchdog, a second thread in the cell process that stays responsive while a cell is busy. It
 * interrupts cells, enforces the memory limit, and kills the process if a cell cannot be stopped or the kernel is gone.
 */

const { runningCells: shared, mailbox } = workerData as WatchdogSetup;
const runningCells = new RunningCells(shared);
const kernel = new Socket({ fd: pipes.watchdog });
const session = new Session();
session.connectToMainThread();
const interrupter = new Interrupter({
  runningCells,
  sendToCells,
  terminate,
  interruptChildren,
  onBlocked: () => endWithReason("blocked"),
});
const inspector = new InspectorRelay((message) => sendToKernel({ kind: "inspected", message }));

function sendToCells(message: FromWatchdogToCells): void {
  parentPort?.postMessage(message);
}

function sendToKernel(message: FromWatchdog, onceSent?: () => void): void {
  kernel.write(encodeFrame(message), onceSent);
}

/**
 * Terminates the JavaScript running on the main thread within a few milliseconds, even in a loop. Variables keep their
 * values.
 */
function terminate(): void {
  session.post("Runtime.terminateExecution");
  // A script that is paused in the debugger must resume before it can be terminated. Otherwise this has no effect.
  session.post("Debugger.resume");
}

function interruptChildren(): void {
  // Signal the whole process group. This process is its leader, and ignores SIGINT.
  if (process.platform !== "win32") process.kill(-process.pid, "SIGINT");
}

/** Reports the reason to the kernel, and then kills the process. */
function endWithReason(reason: EndReason): void {
  sendToKernel({ kind: "process-end", reason }, endProcess);
}

function onMessage(message: ToWatchdog): void {
  if (message.kind === "interrupt") interrupter.interrupt(message.cells, message.latest);
  else if (message.kind === "inspect") inspector.onMessage(message.message);
  else if (message.kind === "answer") deliver(mailbox, message);
  else void limitMemory(message.megabytes);
}

/**
 * The interval between memory checks while a cell runs, in milliseconds. A loop can allocate some 2 MB in that time.
 */
const checkIntervalMs = 20;
/** The interval between memory checks while no cell runs but timers may, in milliseconds. */
const idleCheckIntervalMs = 500;

const megabyte = 2 ** 20;

/**
 * Kills the process when cells exceed the memory limit. V8's own limit is no substitute, because it aborts the process
 * without an explanation and ignores memory outside the heap.
 */
async function limitMemory(limitMb: number): Promise<void> {
  const before = process.memoryUsage.rss();
  while ((process.memoryUsage.rss() - before) / megabyte <= limitMb) {
    await runningCells.isRunningWithin(idleCheckIntervalMs);
    await sleep(checkIntervalMs);
  }
  endWithReason("out-of-memory");
}

kernel.on("data", readFrames(onMessage));
kernel.on("error", endProcess);
kernel.on("close", endProcess);
