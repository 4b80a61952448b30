import type { CellId } from "./protocol.ts";

/** The maximum number of shells, including the main one. Each runs one cell at a time. */
export const shellCount = 32;

/**
 * Records which cells are running, in memory shared between the cell thread and the watchdog, so that only the cells' own
 * code is terminated.
 *
 * A termination that arrived while the thread was running the kernel's code would leave that work half done. The watchdog
 * therefore marks a cell atomically before terminating it, and when a marked cell ends, the cell thread lets the
 * termination hit a harmless script before it continues.
 */
export class RunningCells {
  readonly buffer: SharedArrayBuffer;
  readonly #words: Int32Array<SharedArrayBuffer>;

  constructor(buffer = new SharedArrayBuffer(wordCount * Int32Array.BYTES_PER_ELEMENT)) {
    this.buffer = buffer;
    this.#words = new Int32Array(buffer);
  }

  /** In the cell thread: the cell starts to run. */
  begin({ id, shell }: CellId): void {
    Atomics.store(this.#words, running(shell), id + 1);
    Atomics.store(this.#words, latestStart, id + 1);
    Atomics.notify(this.#words, latestStart);
  }

  /** In the cell thread: the cell has ended. @returns whether a termination may still arrive. */
  end({ id, shell }: CellId): boolean {
    return Atomics.exchange(this.#words, running(shell), 0) === -(id + 1);
  }

  /** In the cell thread: the outcome of the cell has been reported to the kernel. */
  reportEnd({ id, shell }: CellId): void {
    Atomics.store(this.#words, reported(shell), id + 1);
    Atomics.notify(this.#words, reported(shell));
  }

  /** In the cell thread: whether a termination of the cell is pending. */
  isTerminating({ id, shell }: CellId): boolean {
    return Atomics.load(this.#words, running(shell)) === -(id + 1);
  }

  /** In the cell thread: answers the watchdog's ping. */
  answerPing(serial: number): void {
    Atomics.store(this.#words, answeredPing, serial);
    Atomics.notify(this.#words, answeredPing);
  }

  /** In the watchdog, just before a termination: marks the cell. @returns false if it is not running. */
  markForTermination({ id, shell }: CellId): boolean {
    const before = Atomics.compareExchange(this.#words, running(shell), id + 1, -(id + 1));
    return Math.abs(before) === id + 1;
  }

  /** In the watchdog: whether a cell is running, or starts within `ms`. */
  async isRunningWithin(ms: number): Promise<boolean> {
    const before = Atomics.load(this.#words, latestStart);
    if (this.#isRunning) return true;
    await Atomics.waitAsync(this.#words, latestStart, before, ms).value;
    return this.#isRunning;
  }

  /** In the watchdog: whether a cell later than this one has started. */
  hasStartedAfter(cellId: number): boolean {
    return Atomics.load(this.#words, latestStart) > cellId + 1;
  }

  /** In the watchdog: waits up to `ms` for the cell's outcome to be reported, and returns whether it was. */
  async isReportedWithin({ id, shell }: CellId, ms: number): Promise<boolean> {
    return this.#reachesWithin(reported(shell), id + 1, ms);
  }

  /** In the watchdog: whether the ping was answered. */
  hasAnswered(serial: number): boolean {
    return Atomics.load(this.#words, answeredPing) >= serial;
  }

  /** In the watchdog: waits up to `ms` for the ping to be answered, and returns whether it was. */
  async isAnsweredWithin(serial: number, ms: number): Promise<boolean> {
    return this.#reachesWithin(answeredPing, serial, ms);
  }

  get #isRunning(): boolean {
    return this.#words.subarray(running(0), running(shellCount)).some((word) => word !== 0);
  }

  /** Waits up to `ms` for a monotonically increasing word to reach `value`. */
  async #reachesWithin(word: number, value: number, ms: number): Promise<boolean> {
    const deadline = performance.now() + ms;
    for (;;) {
      const current = Atomics.load(this.#words, word);
      const remainingMs = deadline - performance.now();
      if (current >= value || remainingMs <= 0) return current >= value;
      await Atomics.waitAsync(this.#words, word, current, remainingMs).value;
    }
  }
}

/** The index of the word that holds the id of the most recently started cell, plus one. */
const latestStart = 0;
/** The index of the word that holds the serial number of the last answered ping. */
const answeredPing = 1;

/**
 * The index of a shell's state word: 0 if idle, `id + 1` while a cell runs, and `-(id + 1)` once it is marked for
 * termination.
 */
function running(shell: number): number {
  return 2 + shell;
}

/** The index of the word that holds the id of the shell's last reported cell, plus one. It only increases. */
function reported(shell: number): number {
  return 2 + shellCount + shell;
}

const wordCount = 2 + 2 * shellCount;
