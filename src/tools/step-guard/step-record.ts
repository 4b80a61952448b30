// The memory that a thread which runs a user's code shares with the thread that watches it. A busy thread cannot answer
// messages, so it records each step before calling it.
//
// Invariant: the length field is non-zero exactly while a step is running, and the counter changes with every step. A
// non-zero length with an unchanged counter therefore means that one and the same step is still running.
//
// The watchdog loads this module in every process of a cluster, so it imports only types.
import type { Excess } from "../../engine/check/index.ts";

/** A step that has exceeded a limit and is still running. */
export interface Overrun {
  readonly excess: Excess;
  /** Steps are numbered from 1. Null if what runs is not a step, but other code of the model. */
  readonly step: number | null;
  /** The step's description, possibly truncated, or null if it was only counted. */
  readonly description: string | null;
}

export interface WatchedLimits {
  readonly seconds: number;
  readonly megabytes: number;
}

/** An endless loop allocates about 100 MB in this many milliseconds. */
export const pollIntervalMs = 50;

const field = { length: 0, step: 1, otherCalls: 2, stop: 3, speculating: 4 } as const;
/** A special length: a step is running, but it has no description. */
const onlyCounted = -1;

// Saved, because the judge removes these globals before a solution runs.
const { load, store } = Atomics;
const encoder = new TextEncoder();

export class StepRecord {
  readonly buffer: SharedArrayBuffer;
  /** A counter of the calls of properties and predicates, which is odd while one is running. */
  readonly otherCalls: Int32Array;
  readonly #head: Int32Array;
  readonly #text: Uint8Array;
  /** The call that was running at the last poll, for how long it has been, and the process's size when it was first seen. */
  #seen = { call: "", milliseconds: 0, bytes: 0 };

  constructor(buffer = new SharedArrayBuffer(2 ** 14)) {
    this.buffer = buffer;
    this.#head = new Int32Array(buffer, 0, 5);
    this.otherCalls = this.#head.subarray(field.otherCalls);
    this.#text = new Uint8Array(buffer, this.#head.byteLength);
  }

  // Called by the thread that runs the steps.

  /** The number of steps that have begun. */
  get steps(): number {
    return this.#head[field.step]!;
  }

  get isRunning(): boolean {
    return this.#head[field.length] !== 0;
  }

  during<T>(description: string | null, step: () => T): T {
    const length = description === null ? onlyCounted : encoder.encodeInto(description, this.#text).written;
    this.nextStep();
    store(this.#head, field.length, length);
    try {
      return step();
    } finally {
      store(this.#head, field.length, 0);
    }
  }

  /** Marks work whose steps may belong to no run. */
  speculating<T>(work: () => T): T {
    store(this.#head, field.speculating, 1);
    try {
      return work();
    } finally {
      store(this.#head, field.speculating, 0);
    }
  }

  /** Starts the limits afresh, for work that consists of many steps under one description. */
  nextStep(): void {
    this.#head[field.step]!++;
  }

  get isStopRequested(): boolean {
    return load(this.#head, field.stop) === 1;
  }

  // Called by the thread that watches.

  get isSpeculating(): boolean {
    return load(this.#head, field.speculating) === 1;
  }

  requestStop(): void {
    store(this.#head, field.stop, 1);
  }

  /**
   * Call this every {@link pollIntervalMs}. It counts polls instead of reading a clock, so that a step is not blamed for the
   * time in which the whole process was paused.
   *
   * @param bytes the current size of the process.
   */
  poll({ seconds, megabytes }: WatchedLimits, bytes: () => number): Overrun | null {
    const [length, step, otherCalls] = [field.length, field.step, field.otherCalls].map((index) =>
      load(this.#head, index),
    ) as [number, number, number];
    if (length === 0 && otherCalls % 2 === 0) return null;
    const call = `${step} ${otherCalls}`;
    if (call === this.#seen.call) this.#seen.milliseconds += pollIntervalMs;
    else this.#seen = { call, milliseconds: 0, bytes: bytes() };
    const isLate = this.#seen.milliseconds >= seconds * 1000;
    if (!isLate && bytes() - this.#seen.bytes <= megabytes * 2 ** 20) return null;
    return {
      excess: isLate ? { seconds } : { megabytes },
      step: length === 0 ? null : step,
      description: length > 0 ? new TextDecoder().decode(this.#text.slice(0, length)) : null,
    };
  }
}
