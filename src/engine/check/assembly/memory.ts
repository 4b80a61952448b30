/** The core's allocator and collections. There is no garbage collector: the whole memory is dropped with its search. */

/**
 * Imported from TypeScript.
 * @throws OutOfMemoryError always.
 */
declare function outOfMemory(): void;

/**
 * Data that grows with the number of states is allocated in chunks of this size, so it never moves and any free chunk
 * can be reused.
 */
export const chunkSize: usize = 1 << 16;

/** The allocator's state. It lives in linear memory, because WebAssembly globals are private to a thread. */
@unmanaged
class Heap {
  lock: i32;
  /** The number of bytes allocated, and how many of them have been released again. */
  top: usize;
  released: usize;
  /** The head of the free list. Each free chunk begins with the address of the next. */
  free: usize;
  isFull: i32;
}

const heap = changetype<Heap>(memory.data(64, 16));

export function bytes(): f64 {
  return heap.top - heap.released;
}

/** Whether an allocation has failed on any thread. */
export function isFull(): bool {
  return atomic.load<i32>(changetype<usize>(heap), offsetof<Heap>("isFull")) !== 0;
}

export function requireMemory(): void {
  if (isFull()) outOfMemory();
}

function lock(): void {
  while (atomic.cmpxchg<i32>(changetype<usize>(heap), 0, 1) !== 0);
}

function unlock(): void {
  atomic.store<i32>(changetype<usize>(heap), 0);
}

/** Allocates uninitialised memory. */
export function allocate(size: usize): usize {
  lock();
  let address = heap.free;
  if (size === chunkSize && address !== 0) {
    heap.free = load<usize>(address);
    heap.released -= chunkSize;
  } else {
    address = ((__heap_base + 63) & ~63) + heap.top;
    const whole = (size + 63) & ~63;
    if (hasGrownTo(u64(address) + whole)) heap.top += whole;
    else heap.isFull = 1;
  }
  unlock();
  requireMemory();
  return address;
}

function hasGrownTo(end: u64): bool {
  const missing = i32(end >> 16) + 1 - memory.size();
  return missing <= 0 || memory.grow(max(missing, memory.size() >> 1)) >= 0 || memory.grow(missing) >= 0;
}

export function zeros(size: usize): usize {
  const address = allocate(size);
  memory.fill(address, 0, size);
  return address;
}

export function release(address: usize, size: usize): void {
  lock();
  for (let chunk = address; chunk + chunkSize <= address + size; chunk += chunkSize) {
    store<usize>(chunk, heap.free);
    heap.free = chunk;
    heap.released += chunkSize;
  }
  unlock();
}

/** A bump allocator for small objects that are never freed. Each kind of object has its own arena, for locality. */
@unmanaged
export class Arena {
  at: usize;
  end: usize;
  /** The size of the current block. Blocks start small and double, so that small searches use little memory. */
  block: usize;

  allocatePermanent(size: usize): usize {
    if (this.at + size >= this.end) {
      this.block = max<usize>(size, min<usize>(2 * this.block + 2048, chunkSize));
      this.at = allocate(this.block);
      this.end = this.at + this.block;
    }
    this.at += size;
    return this.at - size;
  }
}

/** An array of four-byte values, without bounds checks. */
@unmanaged
export class Cells<T> {
  get(index: i32): T {
    return load<T>(changetype<usize>(this) + (index << 2));
  }

  set(index: i32, value: T): void {
    store<T>(changetype<usize>(this) + (index << 2), value);
  }
}

/** An array of four-byte values, preceded by its length. */
@unmanaged
export class List<T> {
  length: i32;

  get(index: i32): T {
    return load<T>(changetype<usize>(this) + (index << 2), 4);
  }
}

/** A zero-initialised array that grows on request. Growing may move its cells. */
@unmanaged
export class GrowableArray<T> {
  cells: Cells<T>;
  length: i32;

  reserve(length: i32): void {
    if (length > this.length) this.grow(max(2 * length, 64));
  }

  private grow(length: i32): void {
    const longer = zeros(length << 2);
    memory.copy(longer, changetype<usize>(this.cells), this.length << 2);
    release(changetype<usize>(this.cells), this.length << 2);
    this.cells = changetype<Cells<T>>(longer);
    this.length = length;
  }
}

const pairSize: usize = 12;

/** A hash map from pairs of integers to integers. An entry holds `a + 1` (0 marks a free entry), `b` and the value. */
@unmanaged
export class PairMap {
  entries: usize;
  mask: u32;
  size: u32;

  open(): void {
    this.mask = 63;
    this.entries = zeros(64 * pairSize);
  }

  /** The value, or -1 if there is none. */
  get(a: i32, b: i32): i32 {
    const entry = this.entryOf(a, b);
    return load<i32>(entry) === 0 ? -1 : load<i32>(entry, 8);
  }

  /** Adds a pair that is not in the map yet, and returns the value. */
  add(a: i32, b: i32, value: i32): i32 {
    if (8 * ++this.size > 5 * this.mask) this.grow();
    this.put(a, b, value);
    return value;
  }

  private entryOf(a: i32, b: i32): usize {
    const key = u64(u32(a + 1)) | (u64(u32(b)) << 32);
    let slot = u32(((key ^ (key >> 29)) * 0x9e3779b97f4a7c15) >> 32);
    while (true) {
      const entry = this.entries + (slot++ & this.mask) * pairSize;
      const found = load<u64>(entry);
      if (found === key || found === 0) return entry;
    }
  }

  private put(a: i32, b: i32, value: i32): void {
    const entry = this.entryOf(a, b);
    store<i32>(entry, a + 1);
    store<i32>(entry, b, 4);
    store<i32>(entry, value, 8);
  }

  private grow(): void {
    const old = this.entries;
    const size = (this.mask + 1) * pairSize;
    this.entries = zeros(2 * size);
    this.mask = 2 * this.mask + 1;
    for (let entry = old; entry < old + size; entry += pairSize) {
      if (load<i32>(entry) !== 0) this.put(load<i32>(entry) - 1, load<i32>(entry, 4), load<i32>(entry, 8));
    }
    release(old, size);
  }
}

/** A 64-bit hash of a vector, using the mixing steps of MurmurHash3. */
export function hashOf(numbers: Cells<i32>, length: i32): u64 {
  let hash = u64(length);
  for (let index = 0; index < length; index += 2) {
    const second = index + 1 < length ? numbers.get(index + 1) : 0;
    const pair = u64(u32(numbers.get(index))) | (u64(u32(second)) << 32);
    hash ^= rotl<u64>(pair * 0x87c37b91114253d5, 31) * 0x4cf5ad432745937f;
    hash = rotl<u64>(hash, 27) * 5 + 0x52dce729;
  }
  hash = (hash ^ (hash >> 33)) * 0xff51afd7ed558ccd;
  hash = (hash ^ (hash >> 33)) * 0xc4ceb9fe1a85ec53;
  return hash ^ (hash >> 33);
}
