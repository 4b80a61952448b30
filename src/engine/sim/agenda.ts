import type { Action, ProtocolTypes, Time } from "../../protocols/core/index.ts";
import { EventQueue, type Due } from "./event-queue.ts";

/** Requests and faults that are computed when their time has come, because they depend on earlier events. */
export interface Moment<V extends ProtocolTypes> {
  readonly at: Time;
  readonly actions: (at: Time) => readonly Action<V>[];
}

/** A schedule to which clients and observers add moments while the simulation runs. Each run needs a new one. */
export class Agenda<V extends ProtocolTypes> {
  /** A time limit that may move during the run. */
  until: Time = Infinity;
  readonly #moments = new EventQueue<Moment<V> & Due>();
  #order = 0;

  constructor(moments: readonly Moment<V>[] = []) {
    for (const { at, actions } of moments) this.add(at, actions);
  }

  /** Moments with the same time follow in the order of these calls, and precede all other events of that time. */
  add(at: Time, actions: Moment<V>["actions"]): void {
    this.#moments.push({ at, actions, order: this.#order++ });
  }

  get nextAt(): Time {
    return this.#moments.peek()?.at ?? Infinity;
  }

  takeNext(): readonly Action<V>[] {
    const { at, actions } = this.#moments.pop()!;
    return actions(at);
  }
}
