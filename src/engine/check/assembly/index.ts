/**
 * The entry point of the WebAssembly core: the breadth-first loop, and every function that ../engine/core.ts calls.
 *
 * The queue needs no storage of its own. The store appends states in order of discovery, so the frontier is simply the
 * states from {@link next} to the end, and the readers below are cursors into the store.
 *
 * Invariant: `parents` ≤ `queue` ≤ the end of the store. Chunks behind `parents` are no longer needed for expansion.
 */
import { maxSize, offerFrom, openBatches, flush } from "./batches";
import { forgetOrigin, noteOrigin } from "./diamonds";
import { Cells, chunkSize, release } from "./memory";
import {
  Origin,
  origins,
  hasFingerprints,
  isState,
  keepFingerprints,
  openStore,
  addressOf,
  vectors,
} from "./store";
import { isBroken } from "./sink";
import { expand, isQuiescent } from "./successors";
import { rules, Step } from "./tables";
import { endOf, decode, skipChunkEnd } from "./vectors";

export {
  batches,
  beginState,
  stopHelper,
  endState,
  help,
  hasHelper,
  offerFrom,
  parent,
  flush,
} from "./batches";
export { currentMessage } from "./deliveries";
export { beginLocal, endLocal, removeDeadMessages, localAt, localCount, openLocals } from "./local-states";
export { bytes } from "./memory";
export { parentOf, addressOf, size } from "./store";
export { takeGenerated, takeOutside } from "./sink";
export { currentActionCode, currentActionId } from "./successors";
export { allocatePermanent, openTables } from "./tables";

/** The buffer through which state vectors are passed to and from TypeScript. */
export const state = memory.data(i32(chunkSize), 16);
const vector = changetype<Cells<i32>>(state);

/** A cursor that reads a chain of chunks sequentially. */
@unmanaged
class Reader {
  chunk: usize;
  at: usize;

  start(chunk: usize): void {
    this.chunk = this.at = chunk;
  }

  /**
   * The address of the next record, moving on to the next chunk if necessary.
   * @param releases whether to free a chunk once it has been read.
   */
  enter(releases: bool): usize {
    const address = skipChunkEnd(this.at);
    if (address === this.at) return address;
    if (releases) release(this.chunk, chunkSize);
    this.start(address);
    return address;
  }
}

/** Cursors over the states to expand, their origins, and their parents. */
const queue = changetype<Reader>(memory.data(8));
const originReader = changetype<Reader>(memory.data(8));
const parents = changetype<Reader>(memory.data(8));
/** Cursors over newly found states, for TypeScript's `onDiscovered` hook. They are never behind {@link queue}. */
const newStates = changetype<Reader>(memory.data(8));
const newOrigins = changetype<Reader>(memory.data(8));

/** The id of the next state to expand. */
let next = 0;
let origin = changetype<Origin>(0);
/** The id of the state at {@link parents}, and the id of the state decoded in {@link parentVector}. */
let parentState = 0;
let decoded = -1;
let parentVector = changetype<Cells<i32>>(0);

export function openSearch(ring: i32, batchSize: i32): void {
  openStore();
  openBatches(ring, batchSize);
  queue.start(vectors.open());
  parents.start(queue.at);
  newStates.start(queue.at);
  originReader.start(origins.open());
  newOrigins.start(originReader.at);
}

/** Provides the buffer into which parent states are decoded. */
export function openProtocol(forParent: Cells<i32>): void {
  parentVector = forParent;
}

/** Dequeues the next state into {@link state} and returns its length. */
export function takeNext(): i32 {
  origin = changetype<Origin>(originReader.enter(true));
  originReader.at += offsetof<Origin>();
  for (; parentState < origin.parent; parentState++) {
    parents.at = endOf(parents.at);
    parents.enter(hasFingerprints());
  }
  offerFrom(next++);
  return read(queue);
}

function read(reader: Reader): i32 {
  const address = reader.enter(false);
  reader.at = endOf(address);
  return decode(address, vector);
}

/** Reads the next newly found state into {@link state} and returns its length. */
export function takeNew(): i32 {
  return read(newStates);
}

/** The address of the next new state's parent id, action code and action id. */
export function takeNewOrigin(): usize {
  const address = newOrigins.enter(false);
  newOrigins.at += offsetof<Origin>();
  return address + offsetof<Origin>("parent");
}

/** Resets {@link takeNew} to the start of the frontier. */
export function rewindNew(): void {
  newStates.at = queue.at;
  newOrigins.at = originReader.at;
}

/** Whether the store holds at least this many states. */
export function hasReached(states: f64): bool {
  if (maxSize >= states) flush();
  return maxSize >= states;
}

/**
 * Expands the states before `until` and stores their successors. Stops early at a violation or when the store holds
 * `states` states. Returns the id of the next state to expand.
 */
export function run(until: i32, states: f64): i32 {
  while (next < until) {
    if (isBroken || hasReached(states)) break;
    takeNext();
    recallOrigin(vector);
    expand(vector, changetype<Cells<i32>>(0));
  }
  return next;
}

/**
 * Reports the successors of a state to TypeScript instead of storing them, and returns whether the state is quiescent.
 * @param isDequeued whether it is the state that was dequeued last, so that its origin is known.
 */
export function reportSuccessors(from: Cells<i32>, successor: Cells<i32>, isDequeued: bool): bool {
  if (isDequeued) recallOrigin(from);
  else forgetOrigin();
  expand(from, successor);
  return isQuiescent;
}

function recallOrigin(taken: Cells<i32>): void {
  // If timers fire only when the network is quiet, a step of one node can disable a step of another.
  if (origin.parent < 0 || rules.timersFireWhenQuiet) return forgetOrigin();
  if (decoded !== parentState) decode(parents.at, parentVector);
  decoded = parentState;
  noteOrigin(
    taken,
    parentVector,
    origin.actionCode,
    origin.actionId,
    changetype<Step | null>(origin.step - 1),
  );
}

/** Reads the state with this id into {@link state} and returns its length. */
export function readState(nth: i32): i32 {
  return decode(addressOf(nth), vector);
}

/** Whether the vector in {@link state} is the state with this id. */
export function matchesState(nth: i32, length: i32): bool {
  return isState(nth, vector, length);
}

export function compact(): void {
  keepFingerprints(parents.chunk, vector);
}
