/**
 * The set of visited states, in order of discovery. A state's id is its position in that order.
 *
 * Vectors are appended to a chain of chunks (./vectors.ts) and found through a hash table. Each chunk of the table is
 * an open-addressing table of its own, and the table grows by splitting one chunk at a time (Litwin, "Linear Hashing: A
 * New Tool for File and Table Addressing", 1980), so growing never needs twice the memory.
 *
 * Invariant: only the thread that holds the lock in ./batches.ts adds states.
 * Invariant: parents are non-decreasing in the state id, which lets {@link ancestry} store the search tree in two bits
 * per state.
 */
import { allocate, Cells, chunkSize, GrowableArray, hashOf, release, zeros } from "./memory";
import { append, endOf, Chain, decode, skipChunkEnd, isAt } from "./vectors";

/** A successor waiting to be stored. Its vector follows it in memory. */
@unmanaged
export class Offer {
  length: i32;
  parent: i32;
  actionCode: i32;
  actionId: i32;
  step: usize;

  get vector(): Cells<i32> {
    return changetype<Cells<i32>>(changetype<usize>(this) + offsetof<Offer>());
  }

  get following(): Offer {
    return changetype<Offer>(changetype<usize>(this.vector) + 4 * this.length);
  }
}

/** The parent and the step by which a state was first reached. It is kept until the state is expanded. */
@unmanaged
export class Origin {
  /** 1 + the address of the step, or 1 if it is unknown. A record in a {@link Chain} must not begin with 0. */
  step: usize;
  parent: i32;
  actionCode: i32;
  actionId: i32;
}

/** A slot of the table. */
@unmanaged
class Slot {
  /** The address of the vector or of the fingerprint's lower half; 0 if the slot is free. */
  address: usize;
  /** The upper half of the hash. */
  hash: u32;
}

const slotBits = 13;
const slots: u32 = 1 << slotBits;

/** The number of states between two entries of {@link marks}. */
const period = 256;

@unmanaged
class Store {
  size: i32;
  /**
   * The table has `round + split` chunks. It had `round` when the current round of splits began, and the first `split` of those
   * have since been split in two.
   */
  round: i32;
  split: i32;
  /** The size at which the table grows next. */
  growsAt: i32;
  /** The number of slots per chunk, minus one. A small search uses only part of the first chunk. */
  mask: u32;
  /** Scratch space for the chunk being split. */
  spare: usize;
  hasFingerprints: bool;
  fingerprints: Cells<u32>;
  /** Keeps the compiler from optimising away the reads that only prefetch. */
  touched: usize;
}

const store = changetype<Store>(memory.data(128, 16));
/** Maps the middle bits of a hash to a chunk of the table. */
const directory = changetype<GrowableArray<usize>>(memory.data(8));
export const vectors = changetype<Chain>(memory.data(8));
export const origins = changetype<Chain>(memory.data(8));
/** A sparse index with the address and the parent of states 0, `period`, 2 × `period`, and so on. */
const marks = changetype<GrowableArray<i32>>(memory.data(8));
/**
 * The search tree, in two bits per state. A breadth-first search finds the children of a state consecutively, and those
 * of earlier states first. The tree can therefore be written as a 1 for each child followed by a 0 (Jacobson,
 * "Space-efficient Static Trees and Graphs", 1989), so that the 1 of state s is bit `s + parent + 1`.
 */
const ancestry = changetype<GrowableArray<u32>>(memory.data(8));

/** The number of lookups to prefetch at once. */
const prefetchCount = 32;
const hashes = memory.data(8 * prefetchCount + 64, 16);

export function openStore(): void {
  store.round = 1;
  store.mask = 255;
  store.growsAt = 128;
  directory.reserve(2);
  const first = allocate(chunkSize);
  memory.fill(first, 0, 8 * (store.mask + 1));
  directory.cells.set(0, first);
  directory.cells.set(1, first);
}

export function size(): i32 {
  return store.size;
}

export function hasFingerprints(): bool {
  return store.hasFingerprints;
}

/**
 * Adds the offered states that are new. Cache misses dominate the cost, so it prefetches the slots of many offers at
 * once.
 */
export function addAll(first: Offer, end: usize): void {
  for (let offer = first; changetype<usize>(offer) < end;) {
    let count = 0;
    for (let ahead = offer; changetype<usize>(ahead) < end && count < prefetchCount; ahead = ahead.following)
      i64.store(hashes + 8 * count++, hashOf(ahead.vector, ahead.length));
    let touched: usize = 0;
    for (let index = 0; index < count; index++)
      touched ^= firstSlot(load<u32>(hashes + 8 * index, 4)).address;
    for (let index = 0; index < count; index++) {
      const hash = load<u32>(hashes + 8 * index, 4);
      const slot = firstSlot(hash);
      touched ^= load<u8>(select<usize>(slot.address, hashes, slot.hash === hash));
    }
    store.touched = touched;
    for (let index = 0; index < count; index++, offer = offer.following)
      add(offer, load<u64>(hashes + 8 * index));
  }
}

function chunkOf(hash: u32): usize {
  return directory.cells.get((hash >> slotBits) & (2 * store.round - 1));
}

function firstSlot(hash: u32): Slot {
  return changetype<Slot>(chunkOf(hash) + ((hash & store.mask) << 3));
}

/** The slot that holds a vector, or the free slot in which it belongs. */
function slotOf(vector: Cells<i32>, length: i32, whole: u64): Slot {
  const hash = u32(whole >> 32);
  const chunk = chunkOf(hash);
  let index = hash;
  while (true) {
    const slot = changetype<Slot>(chunk + ((index++ & store.mask) << 3));
    if (slot.address === 0) return slot;
    if (slot.hash !== hash) continue;
    if (store.hasFingerprints ? load<u32>(slot.address) === u32(whole) : isAt(slot.address, vector, length))
      return slot;
  }
}

function add(offer: Offer, hash: u64): void {
  const slot = slotOf(offer.vector, offer.length, hash);
  if (slot.address !== 0) return;
  const state = store.size;
  const bit = state + offer.parent + 1;
  ancestry.reserve((bit >> 5) + 1);
  const origin = changetype<Origin>(origins.room(offsetof<Origin>()));
  const whole = append(vectors, offer.vector, offer.length);
  slot.address = store.hasFingerprints ? fingerprint(state, hash) : whole;
  slot.hash = u32(hash >> 32);
  origin.step = offer.step + 1;
  origin.parent = offer.parent;
  origin.actionCode = offer.actionCode;
  origin.actionId = offer.actionId;
  origins.at += offsetof<Origin>();
  ancestry.cells.set(bit >> 5, ancestry.cells.get(bit >> 5) | (1 << bit));
  if (state % period === 0) {
    marks.reserve(markOf(state) + 2);
    marks.cells.set(markOf(state), i32(slot.address));
    marks.cells.set(markOf(state) + 1, offer.parent);
  }
  if (++store.size >= store.growsAt) grow();
}

function markOf(state: i32): i32 {
  return 2 * (state / period);
}

/** Splits the next chunk. A round of splits starts at a load factor of 0.7 and ends at 0.8. */
function grow(): void {
  if (store.spare === 0) store.spare = allocate(chunkSize);
  const used: usize = 8 * (store.mask + 1);
  const chunk = directory.cells.get(store.split);
  if (used < chunkSize) store.mask = min(4 * store.mask + 3, slots - 1);
  else directory.cells.set(store.round + store.split++, zeros(chunkSize));
  memory.copy(store.spare, chunk, used);
  memory.fill(chunk, 0, 8 * (store.mask + 1));
  for (let at = store.spare; at < store.spare + used; at += 8) {
    const old = changetype<Slot>(at);
    if (old.address === 0) continue;
    const into = chunkOf(old.hash);
    let index = old.hash;
    while (load<usize>(into + ((index & store.mask) << 3)) !== 0) index++;
    i64.store(into + ((index & store.mask) << 3), load<u64>(at));
  }
  if (store.split === store.round) {
    store.split = 0;
    store.round *= 2;
    directory.reserve(2 * store.round);
    for (let index = 0; index < store.round; index++)
      directory.cells.set(store.round + index, directory.cells.get(index));
  }
  store.growsAt = i32(((store.mask + 1) / 10) * (7 * store.round + store.split));
}

/** The state from which this one was first reached; -1 for the initial state. */
export function parentOf(state: i32): i32 {
  let bit = state - (state % period) + marks.cells.get(markOf(state) + 1) + 1;
  for (let left = state % period; left > 0;) {
    bit++;
    if (ancestry.cells.get(bit >> 5) & (1 << bit)) left--;
  }
  return bit - state - 1;
}

/** The address of a state's vector or, after compaction, of its fingerprint. */
export function addressOf(state: i32): usize {
  let address = usize(u32(marks.cells.get(markOf(state))));
  if (store.hasFingerprints) return address + 4 * (state % period);
  for (let left = state % period; left > 0; left--) address = skipChunkEnd(endOf(address));
  return address;
}

/** Whether a vector is the state with this id. */
export function isState(state: i32, vector: Cells<i32>, length: i32): bool {
  return slotOf(vector, length, hashOf(vector, length)).address === addressOf(state);
}

/** Stores the lower half of a state's hash and returns its address. */
function fingerprint(state: i32, hash: u64): usize {
  const index = state % i32(chunkSize >> 2);
  if (index === 0) store.fingerprints = changetype<Cells<u32>>(allocate(chunkSize));
  store.fingerprints.set(index, u32(hash));
  return changetype<usize>(store.fingerprints) + 4 * index;
}

/**
 * Switches to hash compaction, in which a state is identified by its 64-bit hash alone (Stern and Dill, "Improved
 * Probabilistic Verification by Hash Compaction", 1995). States with the same hash are merged, so a state may be
 * missed.
 * @param needed the first chunk of vectors that the search still reads. Earlier chunks are released.
 */
export function keepFingerprints(needed: usize, scratch: Cells<i32>): void {
  let chunk = addressOf(0);
  let address = chunk;
  for (let index = 0; index < store.round + store.split; index++)
    memory.fill(directory.cells.get(index), 0, chunkSize);
  store.hasFingerprints = true;
  for (let state = 0; state < store.size; state++) {
    const start = skipChunkEnd(address);
    if (start !== address && chunk !== needed) {
      release(chunk, chunkSize);
      chunk = start;
    }
    const length = decode(start, scratch);
    const hash = hashOf(scratch, length);
    const slot = slotOf(scratch, length, hash);
    slot.address = fingerprint(state, hash);
    slot.hash = u32(hash >> 32);
    if (state % period === 0) marks.cells.set(markOf(state), i32(slot.address));
    address = endOf(start);
  }
}
