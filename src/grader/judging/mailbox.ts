import { exitKinds, type ExitReason } from "../linux/child.ts";

/** Shared memory through which the main thread and a judging thread communicate while the latter is blocked. */
export class Mailbox {
  readonly memory: SharedArrayBuffer;
  readonly #cells: Int32Array;

  constructor(memory = new SharedArrayBuffer(cells * Int32Array.BYTES_PER_ELEMENT)) {
    this.memory = memory;
    this.#cells = new Int32Array(memory);
  }

  // Called by the judging thread.

  /** Requests a child process and blocks until it has started. */
  awaitChild(want: () => void): Descriptors | null {
    Atomics.store(this.#cells, cell.supply, supply.wanted);
    want();
    Atomics.wait(this.#cells, cell.supply, supply.wanted);
    if (Atomics.load(this.#cells, cell.supply) !== supply.given) return null;
    return {
      questions: Atomics.load(this.#cells, cell.questions),
      answers: Atomics.load(this.#cells, cell.answers),
    };
  }

  /** Marks the start of a wait, which {@link endWait} ends. The main thread times each wait. */
  wait(what: WaitKind): void {
    Atomics.store(this.#cells, cell.waitingFor, waiting[what]);
    Atomics.add(this.#cells, cell.count, 1);
  }

  endWait(): void {
    Atomics.store(this.#cells, cell.waitingFor, waiting.nothing);
  }

  /** Blocks until the main thread reports why the child has ended. */
  awaitExit(): ExitReason {
    Atomics.wait(this.#cells, cell.ending, 0);
    const kind = exitKinds[Atomics.load(this.#cells, cell.ending) - 1]!;
    return { kind, detail: Atomics.load(this.#cells, cell.detail) };
  }

  // Called by the main thread.

  /** What the judging thread is waiting for, with a counter that tells successive waits apart. Null if it is not waiting. */
  get waiting(): { readonly what: WaitKind; readonly count: number } | null {
    const what = Atomics.load(this.#cells, cell.waitingFor);
    if (what === waiting.nothing) return null;
    return {
      what: what === waiting.start ? "start" : what === waiting.search ? "search" : "answer",
      count: Atomics.load(this.#cells, cell.count),
    };
  }

  /** @param child null if it could not be started. */
  give(child: Descriptors | null): void {
    Atomics.store(this.#cells, cell.ending, 0);
    Atomics.store(this.#cells, cell.questions, child?.questions ?? 0);
    Atomics.store(this.#cells, cell.answers, child?.answers ?? 0);
    Atomics.store(this.#cells, cell.supply, child === null ? supply.none : supply.given);
    Atomics.notify(this.#cells, cell.supply);
  }

  reportExit(ending: ExitReason): void {
    Atomics.store(this.#cells, cell.detail, ending.detail ?? 0);
    Atomics.store(this.#cells, cell.ending, exitKinds.indexOf(ending.kind) + 1);
    Atomics.notify(this.#cells, cell.ending);
  }
}

/** The judge's file descriptors for a child's two pipes. */
export interface Descriptors {
  readonly questions: number;
  readonly answers: number;
}

const cell = { supply: 0, questions: 1, answers: 2, waitingFor: 3, count: 4, ending: 5, detail: 6 } as const;
const cells = Object.keys(cell).length;
const supply = { none: 0, wanted: 1, given: 2 } as const;
const waiting = { nothing: 0, start: 1, answer: 2, search: 3 } as const;
type WaitKind = Exclude<keyof typeof waiting, "nothing">;
