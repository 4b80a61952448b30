/**
 * Converts between the fields of an instance and plain data, in which a `Set` or `Map` is an array of its entries. A field is restored
 * with the type of its initial value, unless the data's field `(types)` says otherwise.
 */
import {
  classOf,
  compareData,
  copyOf,
  isFrozenCopy,
  isObject,
  isPlainObject,
  sameData,
  typesKey,
} from "../data/index.ts";
import { isSparseArray } from "../sparse-array.ts";

export type Fields = Record<string, unknown>;

/** A search needs equal states to look alike, so it stores the entries of a collection sorted. */
export type Order = "sorted" | "as inserted" | { readonly sortedExcept: string };

type Collection = "Set" | "Map";

/** An entry of `(types)`: the type of the value at a path. The list is stored as JSON, so that no tool takes its numbers for data. */
type Note = readonly [type: Collection | "data" | "undefined", ...path: (string | number)[]];

/**
 * @param initial the fields of a new instance.
 * @param before data with which the result shares whatever is equal, and which it is if everything is. The player and the monitors
 * recognise an ignored input by the identity of the state.
 */
export function dataOf(fields: Fields, initial: Fields, order: Order, before: Fields = {}): Fields {
  const notes: Note[] = [];
  let data = before;
  for (const name in fields) {
    const value = fields[name];
    const first = initial[name];
    const old = before[name];
    if (value === old && !isObject(first) && !isObject(value)) continue;
    if (value === undefined || (typeof value === "function" && typeof first === "function")) continue;
    const type = collectionIn(value, first);
    if (type !== collectionIn(first, first)) notes.push([type ?? "data", name]);
    if (type === null ? sameData(value, old) : hasEntries(value as Set<unknown>, old)) continue;
    const stored = isObject(value) ? flatCopy(value, type, orderOf(name, order), name, notes) : copyOf(value);
    if (sameData(stored, old)) continue;
    if (data === before) data = { ...before };
    data[name] = stored;
  }
  for (const name in initial)
    if (fields[name] === undefined && initial[name] !== undefined) notes.push(["undefined", name]);
  for (const name in before) {
    if (fields[name] !== undefined || name === typesKey) continue;
    if (data === before) data = { ...before };
    delete data[name];
  }
  return notes.length === 0 && before[typesKey] === undefined ? data : withNotes(data, notes);
}

const orderOf = (name: string, order: Order): Order =>
  typeof order === "string" ? order : order.sortedExcept === name ? "as inserted" : "sorted";

function withNotes(data: Fields, notes: readonly Note[]): Fields {
  // An array has to be reached by its indices before it turns into a collection, so the longest paths come first.
  const sorted = notes.toSorted((a, b) => b.length - a.length || compareData(a, b));
  const types = JSON.stringify(sorted);
  if (types === data[typesKey]) return data;
  const { [typesKey]: _, ...others } = data;
  return notes.length === 0 ? others : { ...others, [typesKey]: types };
}

function hasEntries(collection: Set<unknown>, entries: unknown): boolean {
  if (!Array.isArray(entries) || entries.length !== collection.size) return false;
  let at = 0;
  for (const entry of collection) if (!sameData(entry, entries[at++])) return false;
  return true;
}

/** Assigns a copy of the data to the fields of a new instance. */
export function restore(fields: Fields, data: Fields): void {
  const notes = data[typesKey] === undefined ? noNotes : (JSON.parse(data[typesKey] as string) as Note[]);
  const copy = isFrozenCopy(data) ? thawed : copyOf;
  for (const name in data) {
    if (name === typesKey) continue;
    const initial = fields[name];
    const value = copy(data[name]);
    let type: Note[0] | null = collectionIn(initial, initial);
    for (const [noted, field, ...path] of notes) {
      if (field !== name) continue;
      if (path.length === 0) type = noted;
      else reviveAt(value as Fields, path, noted);
    }
    const isCollection = (type === "Set" || type === "Map") && Array.isArray(value);
    fields[name] = isCollection ? likeInitial(revived(value, type!), initial) : value;
  }
  for (const [type, name] of notes) if (type === "undefined") fields[name!] = undefined;
}

const noNotes: readonly Note[] = [];

/** Like `copyOf`, for a search's state, which is known to be plain data. This is twice as fast, and it is half of the cost of a step. */
function thawed(data: unknown): unknown {
  if (!isObject(data)) return data;
  if (Array.isArray(data)) {
    const items: unknown[] = [];
    for (let at = 0; at < data.length; at++) items.push(thawed(data[at]));
    return items;
  }
  if (data["root"] !== undefined && isSparseArray(data)) return data;
  const record: Fields = {};
  for (const key in data) record[key] = thawed(data[key]);
  return record;
}

/** Whether the data contains an instance of a class that is not copied, and that two nodes would therefore share. */
export function holdsInstance(data: unknown, seen = new Set<object>()): boolean {
  if (!isObject(data) || seen.has(data)) return false;
  const type = classOf(data);
  if (type !== null && type !== "Set" && type !== "Map") return true;
  seen.add(data);
  return (type === null ? Object.values(data) : [...(data as unknown as Iterable<unknown>)]).some((part) =>
    holdsInstance(part, seen),
  );
}

/** A subclass of `Set` or `Map` counts only where a new instance has one, from which it can be restored. */
function collectionIn(value: unknown, initial: unknown): Collection | null {
  if (!isObject(value) || value.constructor === Object || Array.isArray(value)) return null;
  const name = value.constructor === Map ? "Map" : value.constructor === Set ? "Set" : classOf(value);
  if (name === "Set" || name === "Map" || name === null) return name;
  if (!isObject(initial) || Object.getPrototypeOf(initial) !== Object.getPrototypeOf(value)) return null;
  return value instanceof Map ? "Map" : value instanceof Set ? "Set" : null;
}

const revived = (entries: unknown, type: Note[0]): object =>
  type === "Set" ? new Set(entries as unknown[]) : new Map(entries as [unknown, unknown][]);

function reviveAt(root: Fields, path: readonly (string | number)[], type: Note[0]): void {
  const owner = path.slice(0, -1).reduce((data, key) => data[key] as Fields, root);
  owner[path.at(-1)!] = revived(owner[path.at(-1)!], type);
}

/** Gives a collection the subclass of the field's initial value, if that has one. */
const likeInitial = (collection: object, initial: unknown): object =>
  initial?.constructor === collection.constructor || !(initial instanceof collection.constructor)
    ? collection
    : Object.assign(
        Object.setPrototypeOf(collection, Object.getPrototypeOf(initial) as object) as object,
        initial,
      );

/** A copy of a field in which every collection is an array. The nested ones are added to the notes. */
function flatCopy(
  value: object,
  type: Collection | null,
  order: Order,
  name: string,
  notes: Note[],
): unknown {
  const original = type === null ? value : [...(value as Iterable<unknown>)];
  const copy = copyOf(original);
  // An instance of a class, or data that contains itself, is not copied. A search rejects both.
  if (copy === original) return copy;
  const types = new Map<unknown, Collection>();
  flatten(copy, order, types);
  if (type !== null && order === "sorted") (copy as unknown[]).sort(compareEntries);
  if (types.size > 0) addNotes(copy, [name], types, notes);
  return copy;
}

/** Replaces the collections within the data by arrays, whose types it records. */
function flatten(data: unknown, order: Order, types: Map<unknown, Collection>): void {
  for (const key of keysIn(data)) {
    const part = (data as Fields)[key];
    if (!isObject(part)) continue;
    const type = collectionIn(part, null);
    const flat = type === null ? part : [...(part as unknown as Iterable<unknown>)];
    flatten(flat, order, types);
    if (type === null) continue;
    (data as Fields)[key] = order === "sorted" ? (flat as unknown[]).sort(compareEntries) : flat;
    types.set(flat, type);
  }
}

/** @param path leads to the data, and is as it was when this returns. */
function addNotes(
  data: unknown,
  path: (string | number)[],
  types: Map<unknown, Collection>,
  notes: Note[],
): void {
  if (types.has(data)) notes.push([types.get(data)!, ...path]);
  for (const key of keysIn(data)) {
    const part = (data as Fields)[key];
    if (!isObject(part)) continue;
    path.push(key);
    addNotes(part, path, types, notes);
    path.pop();
  }
}

/** The keys under which a copy has parts of its own. */
function keysIn(data: unknown): Iterable<string | number> {
  if (Array.isArray(data)) return data.keys();
  return isObject(data) && isPlainObject(data) && !isSparseArray(data) ? Object.keys(data) : [];
}

/** `compareData` orders numbers as text, which would put 10 before 9. */
function compareEntries(a: unknown, b: unknown): number {
  const first: unknown = Array.isArray(a) ? a[0] : a;
  const second: unknown = Array.isArray(b) ? b[0] : b;
  const byNumber =
    typeof first === "number" && typeof second === "number"
      ? first - second
      : Number(typeof second === "number") - Number(typeof first === "number");
  return byNumber || compareData(a, b);
}
