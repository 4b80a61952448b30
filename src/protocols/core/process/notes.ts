/**
 * A state is plain data, so it holds a `Set` or a `Map` as a sorted array of its entries, and a helper object as a record. Its field
 * `(types)` has a note on each value that has to be turned back, unless the field's initial value already gives the type. The list
 * is stored as JSON, so that no tool takes its numbers for data.
 */
import { classOf, isObject } from "../data/index.ts";
import type { Helpers } from "./helpers.ts";

export type Fields = Record<string, unknown>;

export type Collection = "Set" | "Map";

/**
 * The type of the value at a path:
 *
 * - `Set`, `Map`, or `keys` for a dictionary. If the order of insertion is not the sorted one, it follows, as in `Set 1,0`.
 * - `new Outbox` for a helper object, and `this` for the node itself.
 * - `number` for `Infinity`, `-Infinity` and `NaN`, which are stored as strings.
 * - `undefined`, or `hole` in an array. An array stores both as null.
 * - `data` for a field that began as a collection.
 */
export type Note = [type: string, ...path: (string | number)[]];

/** What a step knows about its fields besides their values. */
export interface Conversion {
  /** The instance, which a helper object may refer to. */
  readonly node?: object;
  readonly helpers: Helpers;
  /** Absent if every collection keeps its order. */
  readonly orders?: Orders | undefined;
}

/** Lets a search leave out the order of collections. Their *place* is a field and a depth within it. */
export interface Orders {
  keeps(place: string): boolean;
  /** Makes a collection whose order has been left out. */
  restore(place: string, entries: readonly unknown[], make: (entries: readonly unknown[]) => object): object;
  /** The collection, for reading its entries without that counting as a use of their order. */
  unwatched<T extends object>(collection: T): T;
}

export const placeOf = (field: string, depth: number): string => `${field} ${depth}`;

/** A subclass of `Set` or `Map` counts only where a new instance has one, from which it can be restored. */
export function collectionIn(value: unknown, initial: unknown): Collection | null {
  if (!isObject(value) || value.constructor === Object || Array.isArray(value)) return null;
  const name = value.constructor === Map ? "Map" : value.constructor === Set ? "Set" : classOf(value);
  if (name === "Set" || name === "Map" || name === null) return name;
  if (!isObject(initial) || Object.getPrototypeOf(initial) !== Object.getPrototypeOf(value)) return null;
  return value instanceof Map ? "Map" : value instanceof Set ? "Set" : null;
}

export const isRecordValue = (value: unknown): value is Fields =>
  isObject(value) && !Array.isArray(value) && classOf(value) === null;

/** A record that begins empty is filled like a `Map`, so its order may matter too. */
export function isEmptyRecord(initial: unknown): boolean {
  if (!isRecordValue(initial)) return false;
  for (const _ in initial) return false;
  return true;
}

/** The keys that JavaScript lists in the order of insertion, which are all but the array indices. */
export const namedKeysOf = (record: Fields): string[] =>
  Object.keys(record).filter((key) => record[key] !== undefined && !isIndex(key));

export const isIndex = (key: string): boolean => key.charCodeAt(0) < 58 && String(Number(key) >>> 0) === key;

/** Moves these keys to the end of the record itself. */
export function withKeysLast(record: Fields, keys: readonly string[]): Fields {
  for (const key of keys) {
    const descriptor = Object.getOwnPropertyDescriptor(record, key)!;
    delete record[key];
    Object.defineProperty(record, key, descriptor);
  }
  return record;
}
