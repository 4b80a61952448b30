/**
 * Passes successor states to the state store through a ring buffer of batches.
 *
 * The search thread fills the batches. Whichever thread holds the lock stores the oldest one: the helper thread if
 * there is one, and otherwise the search thread itself.
 *
 * Invariant: batches are stored in the order in which they were filled, so states get the same ids with one thread as
 * with two.
 */
import { allocate, Cells, chunkSize, requireMemory } from "./memory";
import { addAll, Offer, size } from "./store";

// Fields shared by both threads. The counters are on separate cache lines, to avoid false sharing.
const shared = memory.data(320, 16);
/** How many batches have been filled, and how many stored. */
const filled = shared + 64;
const stored = shared + 128;
const lock = shared + 132;
const helperIsActive = shared + 192;
/** The address of the first batch, and the number of batches (a power of two). */
const ring = shared + 196;
const ringSize = shared + 200;
const isOver = shared + 204;

/** Where the next offer will be written, and the end of the current batch. */
let offer = changetype<Offer>(0);
let end: usize = 0;
/** The maximum number of offers per batch, and how many more fit into the current one. */
let batchSize = 0;
let left = 0;

/** The state being expanded; -1 while the initial state is offered. */
export let parent = -1;
/** An upper bound on the size of the store once all pending offers have been stored. */
export let maxSize: f64 = 0;

export function openBatches(count: i32, offers: i32): void {
  batchSize = offers;
  store<usize>(ring, allocate(count * chunkSize));
  store<i32>(ringSize, count);
  begin(0);
}

export function offerFrom(state: i32): void {
  parent = state;
}

/** The address of a batch. Its first word holds the address at which its offers end. */
function batchAt(nth: i32): usize {
  return load<usize>(ring) + (nth & (load<i32>(ringSize) - 1)) * chunkSize;
}

function begin(nth: i32): void {
  offer = changetype<Offer>(batchAt(nth) + 4);
  end = batchAt(nth) + chunkSize;
  left = batchSize;
}

/** Reserves room for a state vector and returns it. The offer takes effect with {@link endState}. */
export function beginState(length: i32): Cells<i32> {
  if (left <= 0 || changetype<usize>(offer.vector) + 4 * length > end)
    send(hasHelper() ? load<i32>(ringSize) - 1 : 0);
  offer.length = length;
  return offer.vector;
}

/**
 * Commits the state begun with {@link beginState}.
 * @param step the address of the cached step, or 0 if it is unknown.
 */
export function endState(actionCode: i32, actionId: i32, step: usize): void {
  offer.step = step;
  offer.parent = parent;
  offer.actionCode = actionCode;
  offer.actionId = actionId;
  offer = offer.following;
  maxSize++;
  left--;
}

/** Blocks until all pending offers have been stored. */
export function flush(): void {
  send(0);
  maxSize = size();
}

export function hasHelper(): bool {
  return atomic.load<i32>(helperIsActive) !== 0;
}

/** The backlog, in batches, at which to wake the helper. Waking a thread costs as much as storing a few hundred states. */
const wakeThreshold = 2;

/** Publishes the current batch, then helps to store batches until at most `waiting` are pending. */
function send(waiting: i32): void {
  const count = load<i32>(filled) + 1;
  store<Offer>(batchAt(count - 1), offer);
  atomic.store<i32>(filled, count);
  if (waiting > 0 && count - atomic.load<i32>(stored) >= wakeThreshold) atomic.notify(filled, 1);
  begin(count);
  while (count - atomic.load<i32>(stored) > waiting) {
    // The other thread may have run out of memory while holding the lock.
    requireMemory();
    storeNext();
  }
}

/** How many batches this thread has stored. */
export let batches = 0;

function storeNext(): void {
  if (atomic.load<i32>(lock) !== 0 || atomic.cmpxchg<i32>(lock, 0, 1) !== 0) return;
  const nth = atomic.load<i32>(stored);
  if (nth !== atomic.load<i32>(filled)) {
    addAll(changetype<Offer>(batchAt(nth) + 4), load<usize>(batchAt(nth)));
    atomic.store<i32>(stored, nth + 1);
    batches++;
  }
  atomic.store<i32>(lock, 0);
}

/** How long the helper thread waits for a batch, in nanoseconds. */
const idleTimeout: i64 = 100_000_000;

/** One round of the helper thread's loop. Returns false if no batch arrived in time or the search is over. */
export function help(): bool {
  atomic.store<i32>(helperIsActive, 1);
  const count = atomic.load<i32>(filled);
  while (count - atomic.load<i32>(stored) > 0) {
    requireMemory();
    storeNext();
  }
  if (
    !atomic.load<i32>(isOver) &&
    atomic.wait<i32>(filled, count, idleTimeout) !== AtomicWaitResult.TIMED_OUT
  )
    return true;
  atomic.store<i32>(helperIsActive, 0);
  return false;
}

/** Tells the helper thread to exit. */
export function stopHelper(): void {
  atomic.store<i32>(isOver, 1);
  // Publishing an empty batch changes `filled`, so a helper that is just about to wait cannot miss the notification.
  flush();
  atomic.notify(filled, 1);
}
