/**
 * Stores variable-length vectors end to end in a chain of chunks.
 *
 * A vector is a sequence of 16-bit units: its total length in units, followed by its numbers. A number below 2^15 takes
 * one unit, and any other takes two. For example, [5, 40000] is stored as 4, 5, 0x8001, 0x1c40. A chunk ends with a
 * zero unit and the address of the next chunk.
 */
import { allocate, Cells, chunkSize } from "./memory";

const wide: u32 = 0x8000;

/** The write position at the end of a chain of chunks. */
@unmanaged
export class Chain {
  at: usize;
  end: usize;

  /** Starts a new chunk and returns its address. */
  open(): usize {
    this.at = allocate(chunkSize);
    this.end = this.at + chunkSize - 8;
    return this.at;
  }

  /** Returns an address with room for `size` bytes. The first two must not be set to 0, which marks the end of a chunk. */
  room(size: usize): usize {
    const last = this.at;
    if (last + size <= this.end) return last;
    store<usize>(last, this.open(), 2);
    store<u16>(last, 0);
    return this.at;
  }
}

/** Returns the address unchanged or, if it is the end of a chunk, the start of the next chunk. */
export function skipChunkEnd(address: usize): usize {
  return load<u16>(address) !== 0 ? address : load<usize>(address, 2);
}

/** The end address of the vector at this address. */
export function endOf(address: usize): usize {
  return address + (usize(load<u16>(address)) << 1);
}

/** Appends a vector and returns its address. */
export function append(chain: Chain, vector: Cells<i32>, length: i32): usize {
  const address = chain.room(2 + 4 * length);
  let at = address + 2;
  // Branch-free, because small and large numbers alternate unpredictably.
  for (let slot = 0; slot < length; slot++) {
    const id = u32(vector.get(slot));
    store<u32>(at, select<u32>(wide | (id >> 15) | ((id & (wide - 1)) << 16), id, id >= wide));
    at += 2 << usize(id >= wide);
  }
  store<u16>(address, (at - address) >> 1);
  chain.at = at;
  return address;
}

/** Decodes the vector at an address and returns its length. */
export function decode(address: usize, into: Cells<i32>): i32 {
  const end = endOf(address);
  let length = 0;
  for (let at = address + 2; at < end; length++) {
    const units = load<u32>(at);
    into.set(length, numberIn(units));
    at += 2 + ((units & wide) >> 14);
  }
  return length;
}

export function isAt(address: usize, vector: Cells<i32>, length: i32): bool {
  let at = address + 2;
  for (let slot = 0; slot < length; slot++) {
    const units = load<u32>(at);
    if (numberIn(units) !== vector.get(slot)) return false;
    at += 2 + ((units & wide) >> 14);
  }
  return at === endOf(address);
}

/** Decodes the number that starts with these two units. */
function numberIn(units: u32): i32 {
  return select<u32>(((units & (wide - 1)) << 15) | (units >> 16), units & 0xffff, units & wide);
}
