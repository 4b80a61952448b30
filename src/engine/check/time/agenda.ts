import type { Duration, NodeId, Time, ProtocolTypes } from "../../../protocols/core/index.ts";
import type { SearchTables } from "../engine/search-tables.ts";
import type { StepResult } from "../engine/step-result.ts";
import { trueLength, type Bounds } from "./clocks.ts";
import type { NumberTable } from "./timed-vector.ts";

/**
 * The pending timers and messages of a timed state, each an event id with the earliest and latest time at which it can
 * happen. Times are relative to the state.
 */
export class Agenda<V extends ProtocolTypes> {
  size = 0;
  readonly events: number[] = [];
  readonly earliest: Duration[] = [];
  /** Infinity if there is no deadline. */
  readonly latest: Duration[] = [];
  /** The first few timer durations that are not multiples of the tick. */
  readonly offTick = new Set<Duration>();
  readonly #tables: SearchTables<V>;
  readonly #bounds: Bounds;

  constructor(tables: SearchTables<V>, bounds: Bounds) {
    this.#tables = tables;
    this.#bounds = bounds;
  }

  /** The sort key of an event. The messages on a FIFO link share a rank and stay in sending order. */
  #rank(event: number): number {
    const { events, kind, nodes } = this.#tables;
    return kind === "fifo" && events.link[event]! >= 0 ? events.link[event]! - nodes * nodes : event;
  }

  /** Whether this entry is not preceded by an identical message or by another message on its FIFO link. */
  isFirst(index: number): boolean {
    return index === 0 || this.#rank(this.events[index - 1]!) !== this.#rank(this.events[index]!);
  }

  /** Whether this timer may fire next. After a pause, a node's timers fire in the order in which they were due. */
  isNextTimer(index: number): boolean {
    const node = this.#tables.events.node[this.events[index]!]!;
    for (let other = 0; other < this.size; other++) {
      if (this.#isTimerOf(node, other) && this.latest[other]! - this.#bounds.pause < this.earliest[index]!)
        return false;
    }
    return true;
  }

  #isTimerOf(node: NodeId, index: number): boolean {
    const { events } = this.#tables;
    return events.link[this.events[index]!]! < 0 && events.node[this.events[index]!] === node;
  }

  /** Cancels all timers of a node. */
  cancelTimers(node: NodeId): void {
    for (let index = this.size - 1; index >= 0; index--)
      if (this.#isTimerOf(node, index)) this.#remove(index);
  }

  /** Adds the messages that a step sends. Returns whether there is a new one. */
  addMessages({ sent }: StepResult): boolean {
    const { delay, pause } = this.#bounds;
    const before = this.size;
    for (const message of sent) {
      if (this.#tables.kind !== "set" || this.#find(message) < 0)
        this.#add(message, delay.min, delay.max + pause);
    }
    return this.size > before;
  }

  /** Sets and cancels the timers of a step on a clock with this pace. Returns whether anything changed. */
  setTimers({ timers }: StepResult, pace: number): boolean {
    let hasChanged = false;
    for (const { timer, after } of timers) {
      const known = this.#find(timer);
      const earliest = after === null ? -1 : trueLength(after.min, pace);
      const latest = after === null ? -1 : trueLength(after.max, pace) + this.#bounds.pause;
      const isSame = known >= 0 && this.earliest[known] === earliest && this.latest[known] === latest;
      if (isSame || (known < 0 && after === null)) continue;
      hasChanged = true;
      if (known >= 0) this.#remove(known);
      if (after === null) continue;
      this.#add(timer, earliest, latest);
      this.#compareWithTick(earliest);
      this.#compareWithTick(latest);
    }
    return hasChanged;
  }

  #compareWithTick(length: Duration): void {
    if (length % this.#bounds.tick !== 0 && this.offTick.size < 3) this.offTick.add(length);
  }

  clear(): void {
    this.size = 0;
  }

  #add(event: number, earliest: Duration, latest: Duration): void {
    const { events } = this;
    const rank = this.#rank(event);
    let position = this.size++;
    for (; position > 0 && this.#rank(events[position - 1]!) > rank; position--)
      this.#copy(position - 1, position);
    events[position] = event;
    this.earliest[position] = earliest;
    this.latest[position] = latest;
  }

  /** The index of the first entry for this event; -1 if there is none. */
  #find(event: number): number {
    for (let index = 0; index < this.size; index++) if (this.events[index] === event) return index;
    return -1;
  }

  #remove(index: number): void {
    this.size--;
    for (let at = index; at < this.size; at++) this.#copy(at + 1, at);
  }

  /** Overwrites this agenda with `other` as it is after `wait` has elapsed, omitting the entry at index `consumed`. */
  copyAdvanced(other: Agenda<V>, wait: Duration, consumed: number): void {
    this.size = 0;
    for (let index = 0; index < other.size; index++) {
      if (index === consumed) continue;
      const at = this.size++;
      const latest = other.latest[index]! - wait;
      const earliest = other.earliest[index]! - wait;
      this.events[at] = other.events[index]!;
      // The age of a message does not matter if its delay is unbounded.
      this.earliest[at] = latest === Infinity ? Math.max(0, earliest) : earliest;
      this.latest[at] = latest;
    }
  }

  /** The next time after `wait` at which an event becomes possible or reaches its deadline; Infinity if there is none. */
  nextChangeAfter(wait: Duration): Time {
    let next = Infinity;
    for (let index = 0; index < this.size; index++) {
      const latest = this.latest[index]!;
      if (latest <= wait) continue;
      const earliest = this.earliest[index]!;
      next = Math.min(next, earliest > wait ? earliest : latest);
    }
    return next;
  }

  read(vector: Int32Array, from: number, length: number, numbers: NumberTable): void {
    this.size = 0;
    for (let at = from; at < length; at += 3) {
      const index = this.size++;
      this.events[index] = vector[at]!;
      this.earliest[index] = numbers.value(vector[at + 1]!);
      this.latest[index] = numbers.value(vector[at + 2]!);
    }
  }

  /** Encodes the agenda as three numbers per entry, and returns the end index. The vector must be large enough. */
  write(vector: Int32Array, from: number, numbers: NumberTable): number {
    let at = from;
    for (let index = 0; index < this.size; index++) {
      vector[at++] = this.events[index]!;
      vector[at++] = numbers.id(this.earliest[index]!);
      vector[at++] = numbers.id(this.latest[index]!);
    }
    return at;
  }

  #copy(from: number, to: number): void {
    this.events[to] = this.events[from]!;
    this.earliest[to] = this.earliest[from]!;
    this.latest[to] = this.latest[from]!;
  }
}
