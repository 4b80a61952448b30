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
   * @param isDequeued whether a search in the space's own {@link core} has just dequeued the state. The space then knows
   *   its parent, and may report successors as {@link Sink.known | known} instead of offering them.
   */
  expand(vector: Int32Array, length: number, sink: Sink, isDequeued?: boolean): void;
  /** Converts a path from the initial state into a script of plain data. */
  script(steps: readonly NumberedStep[]): readonly Step[];
  /** The approximate size in bytes of the space's tables outside the core. */
  readonly bytes: number;
  /** The core that generates its successors, if it uses one. */
  readonly core?: Core;
  /** The number of levels, from the first, in which a state or its parent has steps that the core does not know. */
  readonly startLevels?: number;
  /** Returns whether the core may store successors directly. The sink is then told only of violations and witnesses. */
  delegateToCore?(sink: Sink): boolean;
}

export interface NumberedStep {
  readonly actionCode: number;
  readonly actionId: number;
}

/** Receives the successors that a space finds. */
export interface Sink {
  /** Receives a successor and the step that leads to it. The sink must copy the vector if it keeps it. */
  offer(vector: Int32Array, length: number, actionCode: number, actionId: number): void;
  /**
   * Counts steps to states that were offered before. With `times` 0, it only identifies the step to which the next call
   * refers.
   */
  known?(actionCode: number, actionId: number, times: number): void;
  /** Counts a step that is not taken because it leaves the bounds. */
  outside(): void;
  /** Reports that the last step violates a property. */
  broken(property: string, problem: string): void;
  /** Reports that the last step satisfies these `sometimes` properties, one bit each. */
  satisfied(bits: number): void;
}

/** A sink that ignores everything except successors. */
export const successorSink = (offer: Sink["offer"]): Sink => ({
  offer,
  outside() {},
  broken() {},
  satisfied() {},
});

/** The first step from a state that satisfies `isWanted`, with its successor; null if there is none. */
export function findStep(
  space: Space<unknown>,
  from: Int32Array,
  isWanted: (step: NumberedStep & { readonly vector: Int32Array }) => boolean,
): (NumberedStep & { readonly vector: Int32Array }) | null {
  let found: ReturnType<typeof findStep> = null;
  const sink = successorSink((vector, length, actionCode, actionId) => {
    if (found !== null || !isWanted({ actionCode, actionId, vector: vector.subarray(0, length) })) return;
    found = { actionCode, actionId, vector: vector.slice(0, length) };
  });
  space.expand(from, from.length, sink);
  return found;
}

/** A sink that processes each successor and forwards all other calls to another sink. */
export abstract class SinkDecorator implements Sink {
  protected sink = successorSink(() => undefined);

  abstract offer(vector: Int32Array, length: number, actionCode: number, actionId: number): void;

  before(sink: Sink): this {
    this.sink = sink;
    return this;
  }

  known(actionCode: number, actionId: number, times: number): void {
    this.sink.known?.(actionCode, actionId, times);
  }

  outside(): void {
    this.sink.outside();
  }

  broken(property: string, problem: string): void {
    this.sink.broken(property, problem);
  }

  satisfied(bits: number): void {
    this.sink.satisfied(bits);
  }
}
