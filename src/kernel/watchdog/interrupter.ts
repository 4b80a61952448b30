/**
 * Interrupts cells from the watchdog's thread. JavaScript cannot be pre-empted, so an interrupt escalates:
 *
 * 1. Post a message to the cell thread. This is enough for a cell that is waiting at an `await`.
 * 2. If the cell has not reported its outcome after 20 ms, the thread is busy (`while (true) {}`, say), so ask V8 to
 *    terminate the running script. Repeat this every 200 ms.
 * 3. From the second termination on, also send SIGINT to child processes, which the cell may be blocked on.
 * 4. After 5 s the cell must be blocked in native code, so kill the process. Only this step loses variables.
 *
 * Invariant: V8 is only asked to terminate after a running cell has been marked in shared memory (see `RunningCells`),
 * or after the thread has failed to answer a ping.
 */

import type { CellId } from "../worker/protocol.ts";
import type { RunningCells } from "../worker/running-cells.ts";
import type { FromWatchdogToCells } from "./protocol.ts";

export interface InterrupterOptions {
  readonly runningCells: RunningCells;
  readonly sendToCells: (message: FromWatchdogToCells) => void;
  /** Makes V8 terminate the script that the cell thread is running. */
  readonly terminate: () => void;
  /** Interrupts child processes, which unblocks a cell that is waiting for one. */
  readonly interruptChildren: () => void;
  /** Called when a cell does not return from native code. */
  readonly onBlocked: () => void;
}

/** How long a cell may take to react to an interrupt before V8 terminates it, in milliseconds. */
const interruptGraceMs = 20;
/**
 * How long the thread may take to answer a ping when no cell is running, in milliseconds. This allows for scheduling
 * delays.
 */
const pingGraceMs = 100;
/** The interval between terminations, in milliseconds. */
const terminationIntervalMs = 200;
/** How long to keep trying terminations, in milliseconds. Only a blocking call into native code outlasts this. */
const terminationTimeoutMs = 5_000;

/**
 * Stops cells by escalating through the steps above. All cells share one thread, so a termination hits whichever cell is
 * busy and also drops the pending continuations of the others. Cells in other subshells may therefore be lost too.
 */
export class Interrupter {
  readonly #options: InterrupterOptions;
  #isStopping = false;
  /** The cells that have not stopped yet. */
  #cells: readonly CellId[] = [];
  #latest = -1;
  #lastPing = 0;

  constructor(options: InterrupterOptions) {
    this.#options = options;
  }

  /**
   * @param cells the running cells. It may be empty while a callback of an earlier cell keeps the thread busy.
   * @param latest the id of the last cell that was sent before the interrupt.
   */
  interrupt(cells: readonly CellId[], latest: number): void {
    this.#latest = latest;
    const known = new Set(this.#cells.map(({ id }) => id));
    this.#cells = [...this.#cells, ...cells.filter(({ id }) => !known.has(id))];
    if (!this.#isStopping) void this.#stop();
  }

  async #stop(): Promise<void> {
    this.#isStopping = true;
    do await this.#stopAll();
    while (this.#cells.length > 0);
    this.#isStopping = false;
  }

  /** Stops all the listed cells, including any that are added in the meantime. */
  async #stopAll(): Promise<void> {
    const deadline = performance.now() + terminationTimeoutMs;
    for (let terminations = 0; ;) {
      if (await this.#stopsWithin(terminations === 0 ? this.#grace : terminationIntervalMs)) return;
      // Once a later cell has started, the busy callback must have finished, and that cell must not be terminated.
      if (this.#cells.length === 0 && this.#options.runningCells.hasStartedAfter(this.#latest)) return;
      if (performance.now() > deadline) {
        this.#options.onBlocked();
        this.#cells = [];
        return;
      }
      if (!this.#markRunning()) continue;
      this.#options.terminate();
      terminations += 1;
      if (terminations > 1) this.#options.interruptChildren();
    }
  }

  get #grace(): number {
    return this.#cells.length === 0 ? pingGraceMs : interruptGraceMs;
  }

  /**
   * Asks the cells to stop, and returns whether they did within `ms`. If there are none, it returns whether the thread
   * answered a ping. The messages are sent again on each attempt, since a termination may have hit the code that was
   * about to answer.
   */
  async #stopsWithin(ms: number): Promise<boolean> {
    const { runningCells, sendToCells } = this.#options;
    const targets = this.#cells;
    this.#lastPing += 1;
    sendToCells({ kind: "ping", serial: this.#lastPing });
    if (targets.length === 0) return runningCells.isAnsweredWithin(this.#lastPing, ms);
    const deadline = performance.now() + ms;
    for (const { id } of targets) sendToCells({ kind: "interrupt", cellId: id });
    let allStopped = true;
    for (const cell of targets) {
      const hasStopped = await runningCells.isReportedWithin(cell, deadline - performance.now());
      if (hasStopped) this.#cells = this.#cells.filter(({ id }) => id !== cell.id);
      else allStopped = false;
    }
    return allStopped;
  }

  /**
   * Marks the code that is about to be terminated.
   *
   * @returns false if there is nothing to terminate.
   */
  #markRunning(): boolean {
    const { runningCells, sendToCells } = this.#options;
    if (this.#cells.filter((cell) => runningCells.markForTermination(cell)).length > 0) return true;
    // The thread has answered, so it is idle and will read the messages soon.
    if (runningCells.hasAnswered(this.#lastPing)) return false;
    sendToCells({ kind: "stop-callback" });
    return true;
  }
}
