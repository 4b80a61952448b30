import { sizeOf } from "../../protocols/core/index.ts";

/** The cost of each kind of work, in units of about a microsecond. Fractions are powers of two, so that sums are exact. */
const costs = {
  /** One unit of the reduced search's own estimate. */
  reduced: 1,
  successor: 1 / 4,
  /** Any call of the model's code. */
  call: 2,
  /** Checking and storing the result of a step. */
  step: 8,
  /** One character of the nodes that a predicate receives. */
  read: 1 / 64,
  /** One character of a step's result or a property's memory, which the engine validates, hashes and copies. */
  stored: 1 / 16,
};

let current: WorkMeter | undefined;

/** The meter to which work is charged. There is none unless the running search has a limit on work. */
export const workMeter = (): WorkMeter | undefined => current;

/**
 * Counts work against a limit. A search's `effort` is good enough for taking turns, but not for this: it is lost when the search
 * gives up, and it ignores the size of the data, which in an infinite model often grows without bound.
 */
export class WorkMeter {
  readonly #sizes = new WeakMap<object, number>();
  #left: number;

  constructor(limit: number) {
    this.#left = limit;
  }

  get isSpent(): boolean {
    return this.#left < 0;
  }

  charge(kind: keyof typeof costs, count = 1): void {
    this.#left -= costs[kind] * count;
  }

  chargeForStoring(data: unknown): void {
    this.charge("stored", sizeOf(data, this.#sizes));
  }
}

/** Charges synchronous work to a meter. */
export function withWorkMeter<T>(meter: WorkMeter | undefined, work: () => T): T {
  const outer = current;
  current = meter;
  try {
    return work();
  } finally {
    current = outer;
  }
}
