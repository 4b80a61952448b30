import { maxVectorLength, type Core, type CoreCalls } from "./core.ts";

/**
 * The end of a path: a shortest run to `state`, followed by one step. `how` is that step's action code, or -1 for no
 * step, and `what` is its action id. Saved searches store these field names.
 */
export interface PathEnd {
  readonly state: number;
  readonly how: number;
  readonly what: number;
}

/** The path that ends at a state, without a further step. */
export const pathEndAt = (state: number): PathEnd => ({ state, how: -1, what: -1 });

/** The states and the progress of a saved search. */
export interface SavedStates {
  readonly size: number;
  /** The vectors, in the encoding of ../assembly/vectors.ts. */
  readonly segments: readonly Uint16Array[];
  readonly parents: Int32Array;
  /** For each unexpanded state, its parent and the action code and action id of the step that reached it. */
  readonly frontier: Int32Array;
  readonly next: number;
  readonly level: number;
  readonly levelEnd: number;
  readonly generated: number;
  readonly outsideSteps: number;
  /** The first witness of each `sometimes` property on events. */
  readonly sightings: readonly (readonly [bit: number, arrival: PathEnd])[];
}

/** The size of the ring buffer with a helper thread, large enough for the search to continue while the table grows. */
const sharedBatches = 32;

/** Access to the visited states, which live in the core in order of discovery (../assembly/store.ts). */
export class StateStore {
  readonly #core: Core;
  readonly #calls: CoreCalls;
  /** The number of states that {@link forEachNew} has visited. */
  #shown = 0;
  /** The state that was dequeued last. The array may be longer than the vector. */
  taken = new Int32Array(16);

  /** @param batchSize the maximum number of states per batch. */
  constructor(core: Core, batchSize = 2 ** 30) {
    this.#core = core;
    this.#calls = core.calls;
    core.calls.openSearch(core.order === null ? 1 : sharedBatches, batchSize);
  }

  /**
   * The core's memory use, excluding the extra batches for a helper thread so that a limit means the same with or
   * without it.
   */
  get bytes(): number {
    return this.#calls.bytes() - (this.#core.order === null ? 0 : (sharedBatches - 1) * 2 ** 16);
  }

  get size(): number {
    return this.#calls.size();
  }

  /** Offers a successor of the last dequeued state. If it is new, it is stored by the next flush at the latest. */
  offer(vector: Int32Array, length: number, actionCode: number, actionId: number): void {
    if (length > maxVectorLength)
      throw new RangeError("A state has more than 4,000 messages in flight; bound them with `within`.");
    this.#core.write(vector, length, this.#calls.beginState(length) >>> 2);
    this.#calls.endState(actionCode, actionId, 0);
  }

  /** Dequeues the next state into {@link taken} and returns its length. */
  takeNext(): number {
    const length = this.#calls.takeNext();
    if (length > this.taken.length) this.taken = new Int32Array(2 * length);
    this.#core.read(this.#core.state, length, this.taken);
    return length;
  }

  /** Visits the states stored since the last call. None of them may have been dequeued yet. */
  forEachNew(look: (vector: Int32Array, length: number, arrival: PathEnd) => void): void {
    for (const { size } = this; this.#shown < size; this.#shown++) {
      const at = this.#calls.takeNewOrigin() >>> 2;
      const vector = this.#copy(this.#calls.takeNew());
      const { cells } = this.#core;
      const state = cells[at]!;
      look(vector, vector.length, { state, how: state < 0 ? -1 : cells[at + 1]!, what: cells[at + 2]! });
    }
  }

  /** The vector of a state. It is not available after hash compaction. */
  vector(state: number): Int32Array {
    return this.#copy(this.#calls.readState(state));
  }

  #copy(length: number): Int32Array {
    return this.#core.read(this.#core.state, length, new Int32Array(length));
  }

  /** Whether a vector is the state with this id. */
  matchesState(state: number, vector: Int32Array): boolean {
    this.#core.write(vector, vector.length, this.#core.state);
    return this.#calls.matchesState(state, vector.length) === 1;
  }

  /** The states on a shortest path to this one, excluding the initial state. */
  pathTo(state: number): readonly number[] {
    const way: number[] = [];
    for (let at = state; at > 0; at = this.#calls.parentOf(at)) way.push(at);
    return way.reverse();
  }

  /** How many states had been found at the time when `expanded` states had been expanded. */
  countFoundAfter(expanded: number): number {
    let [low, high] = [0, this.size];
    while (low < high) {
      const middle = Math.floor((low + high) / 2);
      if (this.#calls.parentOf(middle) < expanded) low = middle + 1;
      else high = middle;
    }
    return low;
  }

  /** @param next the first state of the frontier. */
  save(next: number): Pick<SavedStates, "size" | "segments" | "parents" | "frontier"> {
    const { size } = this;
    const { buffer } = this.#core.cells;
    const units = new Uint16Array(buffer);
    const segments: Uint16Array[] = [];
    for (let state = 0, begin = this.#calls.addressOf(0) >>> 1, at = begin; state < size;) {
      at += units[at]!;
      if (++state < size && units[at] !== 0) continue;
      segments.push(units.slice(begin, at));
      if (state < size) begin = at = this.#calls.addressOf(state) >>> 1;
    }
    const frontier = new Int32Array(3 * (size - next));
    this.#calls.rewindNew();
    for (let at = 0; at < frontier.length; at += 3) {
      this.#calls.takeNew();
      this.#core.read(this.#calls.takeNewOrigin() >>> 2, 3, frontier.subarray(at));
    }
    const parents = new Int32Array(size).map((_, state) => this.#calls.parentOf(state));
    return { size, segments, parents, frontier };
  }

  /** Adds all saved states in order, and dequeues those that had been expanded. */
  refill({
    segments,
    parents,
    frontier,
    next,
  }: Pick<SavedStates, "segments" | "parents" | "frontier" | "next">): void {
    forEachVector(segments, (vector, length, state) => {
      const waiting = 3 * (state - next);
      this.#calls.offerFrom(parents[state]!);
      this.offer(vector, length, frontier[waiting + 1] ?? 0, frontier[waiting + 2] ?? 0);
    });
    this.#calls.flush();
    for (let taken = 0; taken < next; taken++) this.#calls.takeNext();
    this.#calls.rewindNew();
    this.#shown = next;
  }
}

/** Visits the saved states in order. The vector is reused between calls. */
export function forEachVector(
  segments: SavedStates["segments"],
  visit: (vector: Int32Array, length: number, state: number) => void,
): void {
  const vector = new Int32Array(2 ** 16);
  let state = 0;
  for (const units of segments) {
    // A segment is full, or ends with a zero.
    for (let at = 0; at < units.length && units[at] !== 0; at += units[at]!, state++)
      visit(vector, decode(units, at, vector), state);
  }
}

const wide = 0x8000;

/** Decodes a vector in the encoding of ../assembly/vectors.ts and returns its length. */
function decode(units: Uint16Array, start: number, into: Int32Array): number {
  let length = 0;
  for (let at = start + 1; at < start + units[start]!; at++) {
    const unit = units[at]!;
    into[length++] = unit < wide ? unit : ((unit & (wide - 1)) << 15) | units[++at]!;
  }
  return length;
}
