/**
 * Converts between the fields of an instance and plain data, in which a `Set` or `Map` is an array of its entries. A field is restored
 * with the type of its initial value, unless the data's field `$types` says otherwise.
 */
import { classOf, compareData, copyOf, isObject, isPlainObject, sameData, typesKey } from "../data/index.ts";
import { isSparseArray } from "../sparse-array.ts";

export type Fields = Record<string, unknown>;

/** A search needs equal states to look alike, so it stores the entries of a collection sorted. */
export type Order = "sorted" | "as inserted";

type Collection = "Set" | "Map";

/** An entry of `$types`: the type of the value at a path. The list is stored as JSON, so that no tool takes its numbers for data. */
type Note = readonly [type: Collection | "data" | "undefined", ...path: (string | number)[]];

/**
 * @param initial the fields of a new instance.
 * @param before data with which the result shares whatever is equal, and which it is if everything is. The player and the monitors
 * recognise an ignored input by the identity of the state.
 */
export function dataOf(fields: Fields, initial: Fields, order: Order, before: Fields = {}): Fields {
  const notes: Note[] = [];
  let data = before;
  const set = (name: string, value: unknown): void => {
    if (data === before) data = { ...before };
    if (value === undefined) delete data[name];
    else data[name] = value;
  };
  for (const name in fields) {
    const value = fields[name];
    if (typeof value === "function" && typeof initial[name] === "function") continue;
    const type = isObject(value) ? collectionIn(value, initial[name]) : null;
    if (value !== undefined && type !== collectionIn(initial[name])) notes.push([type ?? "data", name]);
    let stored = type === null ? value : [...(value as Iterable<unknown>)];
    if (sameData(stored, before[name]) && (type === null || order !== "sorted" || isSorted(stored))) continue;
    if (isObject(stored)) stored = flatCopy(stored, type !== null, order, (note) => notes.push(note), name);
    if (!sameData(stored, before[name])) set(name, stored);
  }
  for (const name in initial)
    if (fields[name] === undefined && initial[name] !== undefined) notes.push(["undefined", name]);
  for (const name in before) if (name !== typesKey && !(name in fields)) set(name, undefined);
  const types =
    notes.length === 0
      ? undefined
      : `[${notes
          .map((note) => JSON.stringify(note))
          .sort()
          .join()}]`;
  if (types !== before[typesKey]) set(typesKey, types);
  return data;
}

/** Assigns a copy of the data to the fields of a new instance. */
export function restore(fields: Fields, data: Fields): void {
  const notes = data[typesKey] === undefined ? [] : (JSON.parse(data[typesKey] as string) as Note[]);
  // An array has to be reached by its indices before it turns into a collection, so the longest paths come first.
  notes.sort((a, b) => b.length - a.length);
  for (const name in data) {
    if (name === typesKey) continue;
    const initial = fields[name];
    let [value, type]: [unknown, Note[0] | null] = [copyOf(data[name]), collectionIn(initial)];
    for (const [noted, field, ...path] of notes) {
      if (field !== name) continue;
      if (path.length === 0) type = noted;
      else reviveAt(value as Fields, path, noted);
    }
    if ((type === "Set" || type === "Map") && Array.isArray(value))
      value = likeInitial(revived(value, type), type, initial);
    fields[name] = value;
  }
  for (const [type, name] of notes) if (type === "undefined") fields[name!] = undefined;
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
function collectionIn(value: unknown, initial: unknown = value): Collection | null {
  if (!isObject(value) || Array.isArray(value) || isPlainObject(value)) return null;
  const name = classOf(value);
  if (name === "Set" || name === "Map") return name;
  if (!isObject(initial) || Object.getPrototypeOf(initial) !== Object.getPrototypeOf(value)) return null;
  return value instanceof Map ? "Map" : value instanceof Set ? "Set" : null;
}

const revived = (entries: unknown, type: Note[0]): object =>
  type === "Set" ? new Set(entries as unknown[]) : new Map(entries as [unknown, unknown][]);

function reviveAt(root: Fields, path: readonly (string | number)[], type: Note[0]): void {
  const owner = path.slice(0, -1).reduce((data, key) => data[key] as Fields, root);
  owner[path.at(-1)!] = revived(owner[path.at(-1)!], type);
}

const likeInitial = (collection: object, type: Collection, initial: unknown): object =>
  collectionIn(initial) !== type || classOf(initial as object) === type
    ? collection
    : Object.assign(
        Object.setPrototypeOf(collection, Object.getPrototypeOf(initial) as object) as object,
        initial,
      );

/** A copy of a field in which every collection is an array, and is reported with its path. */
function flatCopy(
  value: object,
  isCollection: boolean,
  order: Order,
  report: (note: Note) => void,
  name: string,
): unknown {
  const copy = copyOf(value);
  // An instance of a class, or data that contains itself, is not copied. A search rejects both.
  if (copy === value) return value;
  const types = new Map<unknown, Collection>();
  const sorted = (entries: unknown[]): unknown[] =>
    order === "sorted" ? entries.sort(compareEntries) : entries;
  const flatten = (data: unknown): unknown => {
    const type = collectionIn(data, null);
    const flat = type === null ? data : [...(data as Iterable<unknown>)];
    for (const key of keysIn(flat))
      if (isObject((flat as Fields)[key])) (flat as Fields)[key] = flatten((flat as Fields)[key]);
    if (type !== null) types.set(sorted(flat as unknown[]), type);
    return flat;
  };
  flatten(copy);
  if (isCollection) sorted(copy as unknown[]);
  const visit = (data: unknown, path: readonly (string | number)[]): void => {
    if (types.has(data)) report([types.get(data)!, ...path]);
    for (const key of keysIn(data)) visit((data as Fields)[key], [...path, key]);
  };
  if (types.size > 0) visit(copy, [name]);
  return copy;
}

/** The keys under which a copy has parts of its own. */
function keysIn(data: unknown): Iterable<string | number> {
  if (Array.isArray(data)) return data.keys();
  return isObject(data) && isPlainObject(data) && !isSparseArray(data) ? Object.keys(data) : [];
}

const isSorted = (entries: unknown): boolean =>
  (entries as unknown[]).every((entry, at, all) => at === 0 || compareEntries(all[at - 1], entry) <= 0);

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
