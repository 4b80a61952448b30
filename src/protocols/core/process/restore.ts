/** Turns the data of fields.ts back into the fields of an instance. */
import { copyOf, isFrozenCopy, isObject, typesKey } from "../data/index.ts";
import { isSparseArray } from "../sparse-array.ts";
import {
  collectionIn,
  isEmptyRecord,
  isRecordValue,
  namedKeysOf,
  placeOf,
  withKeysLast,
  type Conversion,
  type Fields,
  type Note,
} from "./notes.ts";

const noNotes: readonly Note[] = [];

/** Assigns a copy of the data to the fields of a new instance. */
export function restore(fields: Fields, data: Fields, conversion: Conversion): void {
  const notes = data[typesKey] === undefined ? noNotes : (JSON.parse(data[typesKey] as string) as Note[]);
  const copy = conversion.orders !== undefined || isFrozenCopy(data) ? thawed : copyOf;
  for (const name in data) {
    if (name === typesKey) continue;
    const initial = fields[name];
    const value = copy(data[name]);
    let type = impliedType(value, initial);
    for (const [noted, field, ...path] of notes) {
      if (field !== name) continue;
      if (path.length === 0) {
        type = noted;
        continue;
      }
      const [owner, key] = [
        path.slice(0, -1).reduce((part, step) => part[step] as Fields, value as Fields),
        path.at(-1)!,
      ];
      if (noted === "hole") delete owner[key];
      else owner[key] = revived(owner[key], noted, placeOf(name, path.length), conversion);
    }
    fields[name] = type === null ? value : revived(value, type, placeOf(name, 0), conversion, initial);
  }
  for (const [type, name, ...path] of notes)
    if (type === "undefined" && path.length === 0) fields[name!] = undefined;
}

function impliedType(value: unknown, initial: unknown): string | null {
  if (!isObject(value)) return null;
  if (Array.isArray(value)) return collectionIn(initial, initial);
  return isEmptyRecord(initial) && isRecordValue(value) ? "keys" : null;
}

function revived(
  value: unknown,
  note: string,
  place: string,
  conversion: Conversion,
  initial?: unknown,
): unknown {
  const [type, detail] = note.includes(" ") ? note.split(" ") : [note];
  const inOrder = (sorted: readonly unknown[], make: (entries: readonly unknown[]) => object): object => {
    const { orders } = conversion;
    if (sorted.length > 1 && orders?.keeps(place) === false) return orders.restore(place, sorted, make);
    return make(detail === undefined ? sorted : detail.split(",").map((at) => sorted[Number(at)]));
  };
  switch (type) {
    case "Set":
      return inOrder(value as unknown[], (entries) => likeInitial(new Set(entries), initial));
    case "Map":
      return inOrder(value as unknown[], (entries) =>
        likeInitial(new Map(entries as [unknown, unknown][]), initial),
      );
    case "keys":
      return inOrder(namedKeysOf(value as Fields).sort(), (keys) =>
        withKeysLast(value as Fields, keys as string[]),
      );
    case "new":
      return Object.setPrototypeOf(value, conversion.helpers.prototypeOf(note.slice("new ".length)));
    case "this":
      return conversion.node;
    case "number":
      return Number(value);
    case "undefined":
      return undefined;
    default:
      return value;
  }
}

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

/** Gives a collection the subclass of the field's initial value, if that has one. */
const likeInitial = (collection: object, initial: unknown): object =>
  initial?.constructor === collection.constructor || !(initial instanceof collection.constructor)
    ? collection
    : Object.assign(
        Object.setPrototypeOf(collection, Object.getPrototypeOf(initial) as object) as object,
        initial,
      );
