/** Converts the fields of an instance to plain data, in the format of notes.ts. */
import {
  classOf,
  compareData,
  copyOf,
  hasPrivateFields,
  isObject,
  isPlainObject,
  maxDepth,
  sameInOrder,
  typesKey,
} from "../data/index.ts";
import { isSparseArray } from "../sparse-array.ts";
import {
  collectionIn,
  isEmptyRecord,
  isRecordValue,
  namedKeysOf,
  placeOf,
  withKeysLast,
  type Collection,
  type Conversion,
  type Fields,
  type Note,
} from "./notes.ts";

/**
 * @param initial the fields of a new instance.
 * @param before data with which the result shares whatever is equal, and which it is if everything is. The player and the monitors
 * recognise an ignored input by the identity of the state.
 */
export function dataOf(fields: Fields, initial: Fields, conversion: Conversion, before: Fields = {}): Fields {
  const notes: Note[] = [];
  let data = before;
  for (const name in fields) {
    const value = fields[name];
    const first = initial[name];
    const old = before[name];
    if (value === old && !isObject(first) && !isObject(value)) continue;
    if (value === undefined || (typeof value === "function" && typeof first === "function")) continue;
    const stored = new Flattening(name, conversion, notes).field(value, first, old);
    if (stored === old || sameInOrder(stored, old)) continue;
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

function withNotes(data: Fields, notes: readonly Note[]): Fields {
  // An array has to be reached by its indices before it turns into a collection, so the longest paths come first.
  const sorted = notes.toSorted((a, b) => b.length - a.length || compareData(a, b));
  const types = JSON.stringify(sorted);
  if (types === data[typesKey]) return data;
  const { [typesKey]: _, ...others } = data;
  return notes.length === 0 ? others : { ...others, [typesKey]: types };
}

const circular = new RangeError("The data contains itself.");

/** Copies one field. The path of a note is relative to the value that is being copied, and grows as the copying returns. */
class Flattening {
  readonly #name: string;
  readonly #conversion: Conversion;
  readonly #notes: Note[];

  constructor(name: string, conversion: Conversion, notes: Note[]) {
    this.#name = name;
    this.#conversion = conversion;
    this.#notes = notes;
  }

  /** Returns `old` if it is known to be equal. */
  field(value: unknown, first: unknown, old: unknown): unknown {
    const since = this.#notes.length;
    const [type, usual] = [collectionIn(value, first), collectionIn(first, first)];
    let stored = value;
    try {
      if (type !== null) stored = this.#collection(value as object, type, 0, type === usual, old);
      else if (isEmptyRecord(first) && isRecordValue(value)) stored = this.#dictionary(value, old);
      // An instance that every new node starts with is not the node's own.
      else if (value === first && isObject(value) && classOf(value) !== null) return value;
      else stored = sameInOrder(value, old) ? old : this.#copy(value, 0);
    } catch (error) {
      // A search rejects such data.
      if (error !== circular) throw error;
      this.#notes.length = since;
    }
    if (type === null && usual !== null && !this.#notes.slice(since).some(({ length }) => length === 1))
      this.#notes.push(["data"]);
    this.#prefix(since, this.#notes.length, this.#name);
    return stored;
  }

  #copy(value: unknown, depth: number): unknown {
    if (typeof value === "number" && !Number.isFinite(value)) return this.#noted("number", String(value));
    if (!isObject(value)) return value === 0 ? 0 : value;
    if (depth > maxDepth) throw circular;
    if (Array.isArray(value)) return this.#array(value, depth);
    if (isPlainObject(value)) return isSparseArray(value) ? copyOf(value) : this.#record(value, depth);
    if (value === this.#conversion.node) return this.#noted("this", null);
    const type = collectionIn(value, null);
    if (type !== null) return this.#collection(value, type, depth, false);
    return isHelper(value)
      ? this.#noted(`new ${this.#conversion.helpers.register(value)}`, this.#record(value, depth))
      : value;
  }

  #array(items: readonly unknown[], depth: number): unknown[] {
    const copy: unknown[] = [];
    for (let at = 0; at < items.length; at++) {
      if (items[at] === undefined) this.#notes.push([at in items ? "undefined" : "hole", at]);
      copy.push(items[at] === undefined ? null : this.#part(items[at], at, depth));
    }
    return copy;
  }

  #record(record: Fields, depth: number): Fields {
    const copy = "toString" in record ? {} : (Object.create(null) as Fields);
    for (const key of Object.keys(record)) {
      if (record[key] === undefined) continue;
      // Assigning to this key would set the prototype.
      if (key === "__proto__")
        Object.defineProperty(copy, key, { enumerable: true, writable: true, configurable: true });
      copy[key] = this.#part(record[key], key, depth);
    }
    return copy;
  }

  #dictionary(value: Fields, old: unknown): unknown {
    const [dictionary, keepsOrder] = this.#read(value, 0);
    const keys = namedKeysOf(dictionary);
    const sorted = keys.toSorted();
    const order = orderText(keys.map((key) => sorted.indexOf(key)));
    if (keepsOrder && order !== "") this.#notes.push([`keys${order}`]);
    // In a search, only that note may show the order.
    if (this.#conversion.orders !== undefined && order !== "")
      return withKeysLast(this.#record(dictionary, 0), sorted);
    return sameInOrder(dictionary, old) ? old : this.#record(dictionary, 0);
  }

  /** @param isImplied whether the type needs no note. */
  #collection(value: object, type: Collection, depth: number, isImplied: boolean, old?: unknown): unknown {
    const [collection, keepsOrder] = this.#read(value as Set<unknown>, depth);
    let [stored, order] = [old, ""];
    if (!hasEntries(collection, old)) {
      const entries = Array.from(collection, (entry) => {
        const since = this.#notes.length;
        const copy = entry === undefined ? this.#noted("undefined", null) : this.#copy(entry, depth + 1);
        return { copy, since, until: this.#notes.length, at: 0 };
      });
      stored = entries
        .toSorted((a, b) => compareEntries(a.copy, b.copy))
        .map((entry, at) => {
          this.#prefix(entry.since, entry.until, (entry.at = at));
          return entry.copy;
        });
      if (keepsOrder) order = orderText(entries.map(({ at }) => at));
    }
    return isImplied && order === "" ? stored : this.#noted(type + order, stored);
  }

  /** Reading a collection for a place that keeps its order is a use of that order, so it stays watched. */
  #read<T extends object>(collection: T, depth: number): readonly [T, keepsOrder: boolean] {
    const { orders } = this.#conversion;
    const keepsOrder = orders?.keeps(placeOf(this.#name, depth)) !== false;
    return [keepsOrder ? collection : orders.unwatched(collection), keepsOrder];
  }

  #part(value: unknown, key: string | number, depth: number): unknown {
    const since = this.#notes.length;
    const copy = this.#copy(value, depth + 1);
    this.#prefix(since, this.#notes.length, key);
    return copy;
  }

  #prefix(since: number, until: number, key: string | number): void {
    for (let at = since; at < until; at++) this.#notes[at]!.splice(1, 0, key);
  }

  #noted<T>(type: string, stored: T): T {
    this.#notes.push([type]);
    return stored;
  }
}

/** The positions of the entries among the sorted ones, or nothing if they are sorted. */
const orderText = (positions: readonly number[]): string =>
  positions.every((position, at) => position === at) ? "" : ` ${positions.join()}`;

/** Whether an instance is nothing but its prototype and its visible fields, so that it can be copied. A frozen one is a constant. */
const isHelper = (instance: object): boolean =>
  Object.prototype.toString.call(instance) === "[object Object]" &&
  !Object.isFrozen(instance) &&
  !hasPrivateFields(instance) &&
  !Object.values(instance).some((value) => typeof value === "function");

function hasEntries(collection: Set<unknown>, entries: unknown): boolean {
  if (!Array.isArray(entries) || entries.length !== collection.size) return false;
  let at = 0;
  for (const entry of collection) if (!sameInOrder(entry, entries[at++])) return false;
  return true;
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
