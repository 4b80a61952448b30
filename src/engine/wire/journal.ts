import {
  isSparseArray,
  sparseDifference,
  type SparseDifference,
  type ProtocolTypes,
  withItem,
  withoutItem,
  type Indexed,
  type SparseArray,
} from "../../protocols/core/index.ts";
import type { TraceEvent } from "../sim/index.ts";
import { isRecord } from "../../text/index.ts";
import { messagePack, type Encoding } from "./encoding.ts";

/**
 * Each record of a journal starts with its length and a checksum (CRC-32), so that incomplete records are
 * detected.
 */
export const recordHeader = 4 + 4;

export interface JournalOptions {
  /** Default: {@link messagePack}. */
  readonly encoding?: Encoding;
}

/**
 * The bytes of a journal record that holds only the difference between two states of a disk; 0 if they are
 * the same. `before` is null for an empty disk.
 */
export function journalBytes(before: unknown, after: unknown, options: JournalOptions = {}): number {
  const { encoding = messagePack } = options;
  const change = changeBetween(before, after);
  return change === null ? 0 : recordHeader + encoding.encode(change.to).length;
}

/** The bytes of a disk that holds its whole state as one record. */
export function diskBytes(disk: unknown, { encoding = messagePack }: JournalOptions = {}): number {
  return recordHeader + encoding.encode(disk).length;
}

/** The difference between the two, in which a changed snapshot appears whole; null if they are the same. */
function changeBetween(before: unknown, after: unknown): { readonly to: unknown } | null {
  if (before === after) return null;
  if (!isRecord(before) || !isRecord(after)) return { to: after };
  if (isSparseArray(before) && isSparseArray(after))
    return { to: entriesOf(sparseDifference(before, after)) };
  const changes = Object.keys(after).flatMap((field) => {
    const isWhole = field === "snapshot" && before[field] !== after[field];
    const change = isWhole ? { to: after[field] } : changeBetween(before[field], after[field]);
    return change === null ? [] : [[field, change.to]];
  });
  return changes.length === 0 ? null : { to: Object.fromEntries(changes) };
}

/** The added items, and the last removed index: logs are truncated only at the start. */
function entriesOf({ set, gone }: SparseDifference<unknown>): unknown {
  const entries = set.map(({ index, item }) => [index, item]);
  return gone.length === 0 ? entries : { entries, cutBelow: Math.max(...gone) + 1 };
}

export interface DiskReading {
  readonly writes: number;
  /** Bytes written if each write holds only the difference. */
  readonly journalled: number;
}

/** Measures what the nodes of a run write to disk; see {@link journalBytes}. */
export class DiskMeter<V extends ProtocolTypes> {
  readonly #options: JournalOptions;
  readonly #disks = new Map<number, V["persisted"]>();
  #writes = 0;
  #journalled = 0;

  constructor(options: JournalOptions = {}) {
    this.#options = options;
  }

  /** Counts an event, from the observer of a simulation or from a trace. */
  see(event: TraceEvent<V>): void {
    // Take the disk's contents from the start event, because a crash may have lost the disk.
    if (event.kind === "start") this.#disks.set(event.node, event.persisted);
    if (event.kind !== "persist") return;
    this.#writes++;
    this.#journalled += journalBytes(this.#disks.get(event.node) ?? null, event.value, this.#options);
    this.#disks.set(event.node, event.value);
  }

  get reading(): DiskReading {
    return { writes: this.#writes, journalled: this.#journalled };
  }
}

/** The difference between two versions of plain data, from which {@link withDelta} reconstructs the later one. */
export type Delta =
  | { readonly to: unknown }
  | { readonly fields: Readonly<Record<string, Delta>>; readonly gone: readonly string[] }
  | { readonly items: readonly Indexed<unknown>[]; readonly gone: readonly number[] };

/** Computes a delta, or null if nothing has changed. Parts that both versions share by reference are skipped. */
export function deltaBetween(before: unknown, after: unknown): Delta | null {
  if (before === after) return null;
  if (!isRecord(before) || !isRecord(after) || isSparseArray(before) !== isSparseArray(after)) {
    return { to: after };
  }
  if (isSparseArray(before) && isSparseArray(after)) {
    const { set, gone } = sparseDifference(before, after);
    return set.length + gone.length === 0 ? null : { items: set, gone };
  }
  const fields: Record<string, Delta> = {};
  for (const name of Object.keys(after)) {
    const isOld = Object.hasOwn(before, name);
    const change = isOld ? deltaBetween(before[name], after[name]) : { to: after[name] };
    if (change !== null) define(fields, name, change);
  }
  const gone = Object.keys(before).filter((name) => !Object.hasOwn(after, name));
  return gone.length + Object.keys(fields).length === 0 ? null : { fields, gone };
}

/** Applies a delta to the earlier version. */
export function withDelta(before: unknown, delta: Delta): unknown {
  if ("to" in delta) return delta.to;
  if ("items" in delta) {
    const holes = delta.gone.reduce(withoutItem, before as SparseArray<unknown>);
    return delta.items.reduce((array, { index, item }) => withItem(array, index, item), holes);
  }
  const after: Record<string, unknown> = {};
  for (const [name, value] of Object.entries(before as object)) {
    if (!delta.gone.includes(name)) define(after, name, value);
  }
  for (const [name, change] of Object.entries(delta.fields))
    define(after, name, withDelta(after[name], change));
  return after;
}

/** Avoids assignment, because a key from user data may be `__proto__`. */
function define(record: object, name: string, value: unknown): void {
  Object.defineProperty(record, name, { value, enumerable: true, writable: true, configurable: true });
}
