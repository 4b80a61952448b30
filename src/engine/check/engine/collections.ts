import { sameData, frozenCopy, hashOf, isFrozenCopy, mix } from "../../../protocols/core/index.ts";

/** A hash map from pairs of small integers to integers, for caches. */
export class PairMap {
  /** Three cells per entry: `a + 1` (0 if the entry is free), `b` and the value. */
  #cells = new Int32Array(3 * 64);
  #mask = 63;
  /** Uses the top bits of the hash, which are mixed best. */
  #shift = 26;
  #size = 0;

  get bytes(): number {
    return this.#cells.byteLength;
  }

  /** The value, or -1 if there is none. */
  get(a: number, b: number): number {
    const cells = this.#cells;
    const mask = this.#mask;
    let slot = hash(a, b) >>> this.#shift;
    for (;;) {
      const at = 3 * slot;
      const key = cells[at]!;
      if (key === 0) return -1;
      if (key === a + 1 && cells[at + 1] === b) return cells[at + 2]!;
      slot = (slot + 1) & mask;
    }
  }

  /** All entries, as consecutive triples of `a`, `b` and value. */
  entries(): Int32Array {
    const cells = this.#cells;
    const entries = new Int32Array(3 * this.#size);
    let length = 0;
    for (let at = 0; at < cells.length; at += 3) {
      if (cells[at] === 0) continue;
      entries[length++] = cells[at]! - 1;
      entries[length++] = cells[at + 1]!;
      entries[length++] = cells[at + 2]!;
    }
    return entries;
  }

  /** Adds a new pair. */
  add(a: number, b: number, value: number): void {
    if (2 * ++this.#size > this.#mask) this.#grow();
    this.#put(a, b, value);
  }

  /** Changes the value of a pair that has been added. */
  replace(a: number, b: number, value: number): void {
    const cells = this.#cells;
    let slot = hash(a, b) >>> this.#shift;
    while (cells[3 * slot] !== a + 1 || cells[3 * slot + 1] !== b) {
      if (cells[3 * slot] === 0) throw new RangeError(`The pair (${a}, ${b}) has not been added.`);
      slot = (slot + 1) & this.#mask;
    }
    cells[3 * slot + 2] = value;
  }

  #put(a: number, b: number, value: number): void {
    const cells = this.#cells;
    let slot = hash(a, b) >>> this.#shift;
    while (cells[3 * slot] !== 0) slot = (slot + 1) & this.#mask;
    cells[3 * slot] = a + 1;
    cells[3 * slot + 1] = b;
    cells[3 * slot + 2] = value;
  }

  #grow(): void {
    const old = this.#cells;
    this.#mask = 2 * this.#mask + 1;
    this.#shift--;
    this.#cells = new Int32Array(3 * (this.#mask + 1));
    for (let at = 0; at < old.length; at += 3) {
      if (old[at] !== 0) this.#put(old[at]! - 1, old[at + 1]!, old[at + 2]!);
    }
  }
}

const hash = (a: number, b: number): number => Math.imul(Math.imul(a, 0x9e3779b1) + b, 0x85ebca6b);

/** Copies a prefix of a vector. For short vectors, this loop is much faster than `set` or `slice`. */
export function copy(from: Int32Array, into: Int32Array, length: number): Int32Array {
  for (let index = 0; index < length; index++) into[index] = from[index]!;
  return into;
}

/** A growable list of 32-bit integers. */
export class IntList {
  #cells = new Int32Array(64);
  length = 0;

  get bytes(): number {
    return this.#cells.byteLength;
  }

  /** The backing array, which may be longer than the list. The next `push` invalidates it. */
  get cells(): Int32Array {
    return this.#cells;
  }

  push(value: number): void {
    this.reserve(1);
    this.#cells[this.length++] = value;
  }

  /** Appends a prefix of a vector. */
  pushAll(vector: ArrayLike<number>, length: number): void {
    this.reserve(length);
    const cells = this.#cells;
    for (let index = 0; index < length; index++) cells[this.length + index] = vector[index]!;
    this.length += length;
  }

  reserve(count: number): void {
    if (this.length + count <= this.#cells.length) return;
    // A long list grows in small steps, because doubling would overshoot a memory limit.
    const needed = this.length + count;
    const longer = new Int32Array(needed + Math.max(Math.min(needed, 2 ** 16), needed >> 3));
    longer.set(this.#cells);
    this.#cells = longer;
  }
}

/** Interns plain data: equal values get the same id, and ids count up from 0. */
export class Interner<T> {
  /** Maps (hash, collision index) to an id. */
  readonly #ids = new PairMap();
  readonly #values: T[] = [];
  #bytes = 0;

  /** The approximate size of the table in bytes. */
  get bytes(): number {
    return this.#bytes + this.#ids.bytes;
  }

  /** The values, indexed by id. */
  get values(): readonly T[] {
    return this.#values;
  }

  /** @throws PlainDataError */
  id(data: T): number {
    const hash = hashOf(data) & (2 ** 30 - 1);
    for (let nth = 0; ; nth++) {
      const known = this.#ids.get(hash, nth);
      if (known >= 0 && sameData(data, this.#values[known])) return known;
      if (known >= 0) continue;
      this.#bytes += bytesOf(data);
      this.#ids.add(hash, nth, this.#values.length);
      return this.#values.push(frozenCopy(data)) - 1;
    }
  }

  /** The frozen value with this id. */
  value(id: number): T {
    return this.#values[id] as T;
  }
}

/** Estimates the size of a frozen copy, not counting shared parts. */
function bytesOf(data: unknown): number {
  if (typeof data === "string") return 8 + data.length;
  if (typeof data !== "object" || data === null || isFrozenCopy(data)) return 8;
  let bytes = 80;
  for (const value of Object.values(data)) bytes += bytesOf(value);
  return bytes;
}

/** Interns integer vectors: equal vectors get the same id, and ids count up from 0. */
export class VectorTable {
  /** The vectors, each preceded by its length, and the offset of each. */
  readonly #cells = new IntList();
  readonly #starts = new IntList();
  /**
   * An open-addressing table with three cells per slot: id + 1 (0 if free), hash and offset. Most lookups read only the
   * slot.
   */
  #slots = new Int32Array(3 * 64);
  #mask = 63;

  get size(): number {
    return this.#starts.length;
  }

  get bytes(): number {
    return this.#cells.bytes + this.#starts.bytes + this.#slots.byteLength;
  }

  /** A copy of the vector. */
  get(id: number): Int32Array {
    const { cells } = this.#cells;
    const start = this.#starts.cells[id]! + 1;
    return cells.slice(start, start + cells[start - 1]!);
  }

  id(vector: ArrayLike<number>, length = vector.length): number {
    let hash = length;
    for (let index = 0; index < length; index++)
      hash = Math.imul((hash ^ (hash >>> 15)) + vector[index]!, 0x9e3779b1);
    hash = mix(hash, 0);
    const slots = this.#slots;
    let at = 3 * (hash & this.#mask);
    for (; slots[at] !== 0; at = (at + 3) % slots.length) {
      if (slots[at + 1] === hash && this.#equals(slots[at + 2]!, vector, length)) return slots[at]! - 1;
    }
    this.#starts.push(this.#cells.length);
    slots[at] = this.size;
    slots[at + 1] = hash;
    slots[at + 2] = this.#cells.length;
    this.#cells.push(length);
    this.#cells.pushAll(vector, length);
    if (3 * this.size > 2 * this.#mask) this.#grow();
    return this.size - 1;
  }

  #equals(start: number, vector: ArrayLike<number>, length: number): boolean {
    const { cells } = this.#cells;
    if (cells[start] !== length) return false;
    for (let index = 0; index < length; index++) if (cells[start + 1 + index] !== vector[index]) return false;
    return true;
  }

  #grow(): void {
    const old = this.#slots;
    const slots = (this.#slots = new Int32Array(2 * old.length));
    this.#mask = 2 * this.#mask + 1;
    for (let from = 0; from < old.length; from += 3) {
      if (old[from] === 0) continue;
      let at = 3 * (old[from + 1]! & this.#mask);
      while (slots[at] !== 0) at = (at + 3) % slots.length;
      for (let cell = 0; cell < 3; cell++) slots[at + cell] = old[from + cell]!;
    }
  }
}
