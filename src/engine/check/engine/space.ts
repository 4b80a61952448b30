import type { Core } from "./core.ts";

/**
 * A transition system for the search to explore. States are vectors of small integers, and a step is identified by two
 * integers whose meaning is up to the space. {@link ProtocolSpace} and message-set specifications both implement it.
 */
export interface Space<Step> {
  /** Offers the initial states to the sink. */
  begin(sink: Sink): void;
  /**
   * Offers every successor of `vector` to the sink.
   * @param isInTurn whether a search in the space's own {@link core} has just dequeued the state. The space then knows
   *   its parent, and may report successors as {@link Sink.known | known} instead of offering them.
   */
  expand(vector: Int32Array, length: number, sink: Sink, isInTurn?: boolean): void;
  /** Converts a path from the initial state into a script of plain data. */
  script(steps: readonly NumberedStep[]): readonly Step[];
  /** The approximate size in bytes of the space's tables outside the core. */
  readonly bytes: number;
  /** The core that generates its successors, if it uses one. */
  readonly core?: Core;
  /** Returns whether the core may store successors directly. The sink is then told only of violations and witnesses. */
  handOver?(sink: Sink): boolean;
}

export interface NumberedStep {
  readonly how: number;
  readonly what: number;
}

/** Receives the successors that a space finds. */
export interface Sink {
  /** Receives a successor and the step that leads to it. The sink must copy the vector if it keeps it. */
  offer(vector: Int32Array, length: number, how: number, what: number): void;
  /**
   * Counts steps to states that were offered before. With `times` 0, it only identifies the step to which the next call
   * refers.
   */
  known?(how: number, what: number, times: number): void;
  /** Counts a step that is not taken because it leaves the bounds. */
  outside(): void;
  /** Reports that the last step violates a property. */
  broken(property: string, problem: string): void;
  /** Reports that the last step satisfies these `sometimes` properties, one bit each. */
  sighted(bits: number): void;
}

/** A sink that ignores everything except successors. */
export const sinkOf = (offer: Sink["offer"]): Sink => ({ offer, outside() {}, broken() {}, sighted() {} });

/** The first step from a state that satisfies `isWanted`, with its successor; null if there is none. */
export function findStep(
  space: Space<unknown>,
  from: Int32Array,
  isWanted: (step: NumberedStep & { readonly vector: Int32Array }) => boolean,
): (NumberedStep & { readonly vector: Int32Array }) | null {
  let found: ReturnType<typeof findStep> = null;
  const sink = sinkOf((vector, length, how, what) => {
    if (found !== null || !isWanted({ how, what, vector: vector.subarray(0, length) })) return;
    found = { how, what, vector: vector.slice(0, length) };
  });
  space.expand(from, from.length, sink);
  return found;
}

/** A sink that processes each successor and forwards all other calls to another sink. */
export abstract class Filter implements Sink {
  protected sink = sinkOf(() => undefined);

  abstract offer(vector: Int32Array, length: number, how: number, what: number): void;

  before(sink: Sink): this {
    this.sink = sink;
    return this;
  }

  known(how: number, what: number, times: number): void {
    this.sink.known?.(how, what, times);
  }

  outside(): void {
    this.sink.outside();
  }

  broken(property: string, problem: string): void {
    this.sink.broken(property, problem);
  }

  sighted(bits: number): void {
    this.sink.sighted(bits);
  }
}
