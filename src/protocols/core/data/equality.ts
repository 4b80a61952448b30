/** Equality, keys and an order for all data. Invariant: the three agree on which values are equal. */
import { stringify } from "safe-stable-stringify";
import {
  classOf,
  fieldOf,
  innerValueOf,
  isFrozenCopy,
  isObject,
  isPlainObject,
  maxDepth,
  type Fields,
} from "./kinds.ts";
import { PlainDataError } from "./plain.ts";

/**
 * Whether two values have the same contents. The order of fields and of the entries of a `Map` or `Set` does not matter, and
 * an `undefined` field counts as missing. Properties such as agreement compare values this way.
 */
export function sameData(a: unknown, b: unknown): boolean {
  if (a === b) return true;
  if (!isObject(a) || !isObject(b)) return Object.is(a, b);
  if (Array.isArray(a) || Array.isArray(b)) return Array.isArray(a) && Array.isArray(b) && sameItems(a, b);
  if (isPlainObject(a) || isPlainObject(b)) return isPlainObject(a) && isPlainObject(b) && sameFields(a, b);
  const parts = partsOf(a, false);
  return parts !== null && sameData(parts, partsOf(b, false));
}

function sameItems(a: readonly unknown[], b: readonly unknown[]): boolean {
  if (a.length !== b.length) return false;
  for (let index = 0; index < a.length; index++) if (!sameData(a[index], b[index])) return false;
  return true;
}

function sameFields(a: Fields, b: Fields): boolean {
  let unmatched = 0;
  for (const key in a) {
    const value = a[key];
    if (value === undefined) continue;
    // Every other inherited field is a function, which is not mistaken for data.
    if (!sameData(value, b[key]) || (key === "__proto__" && !Object.hasOwn(b, key))) return false;
    unmatched--;
  }
  for (const key in b) if (b[key] !== undefined) unmatched++;
  return unmatched === 0;
}

/** Like {@link sameData}, but the keys of each record must also be in the same order, which a step can observe. `b` must be normalised. */
export function sameInOrder(a: unknown, b: unknown): boolean {
  if (a === b) return true;
  if (!isObject(a) || !isObject(b)) return Object.is(a, b);
  if (Array.isArray(a) && Array.isArray(b)) {
    if (a.length !== b.length) return false;
    for (let index = 0; index < a.length; index++) if (!sameInOrder(a[index], b[index])) return false;
    return true;
  }
  if (!isPlainObject(a) || !isPlainObject(b)) return sameData(a, b);
  const keys = Object.keys(b);
  let at = 0;
  for (const key in a) {
    const value = fieldOf(a, key);
    if (value !== undefined && (key !== keys[at++] || !sameInOrder(value, b[key]))) return false;
  }
  return at === keys.length;
}

/** The contents of an instance as a list, or null if they are hidden. */
function partsOf(instance: object, keepsOrder: boolean, depth = 0): readonly unknown[] | null {
  const inner = innerValueOf(instance);
  if (inner === undefined) return null;
  if (keepsOrder || !Array.isArray(inner)) return [classOf(instance), { ...instance }, inner];
  const keyed = inner.map((item: unknown) => ({ item, key: keyAt(item, false, depth) }));
  const sorted = keyed.sort((a, b) => compareText(a.key, b.key)).map(({ item }) => item);
  return [classOf(instance), { ...instance }, sorted];
}

/**
 * A string that two values share exactly if {@link sameData} holds. Saved searches depend on its form for plain data.
 *
 * @throws PlainDataError if the data contains itself.
 */
export const dataKey = (data: unknown): string => keyAt(data, false, 0);

/** Like {@link dataKey}, but the order of a `Map` or `Set` counts. This suits a state, whose owner may use one as a queue. */
export const orderedKey = (data: unknown): string => keyAt(data, true, 0);

function keyAt(data: unknown, keepsOrder: boolean, depth: number): string {
  switch (typeof data) {
    case "string":
      return JSON.stringify(data);
    case "number":
    case "boolean":
    case "undefined":
      return String(data);
    case "bigint":
      return `${data}n`;
    case "object":
      return data === null ? "null" : keyOfObject(data, keepsOrder, depth + 1);
    case "function":
    case "symbol":
      return identityOf(data);
  }
}

/** Caches the keys of frozen copies. */
const keys = new WeakMap<object, string>();

function keyOfObject(data: object, keepsOrder: boolean, depth: number): string {
  const known = keys.get(data);
  if (known !== undefined) return known;
  if (depth > maxDepth) throw new PlainDataError("an object that contains itself");
  let key = "";
  if (Array.isArray(data)) {
    for (const item of data) key += `${keyAt(item, keepsOrder, depth)},`;
    key = `[${key}]`;
  } else if (isPlainObject(data)) {
    // Frozen copies need sorting too, because JavaScript always lists integer keys first.
    for (const name of Object.keys(data).sort()) {
      const value = (data as Fields)[name];
      if (value !== undefined) key += `${JSON.stringify(name)}:${keyAt(value, keepsOrder, depth)},`;
    }
    key = `{${key}}`;
  } else {
    const parts = partsOf(data, keepsOrder, depth);
    return parts === null ? identityOf(data) : `new${keyAt(parts, keepsOrder, depth)}`;
  }
  if (isFrozenCopy(data)) keys.set(data, key);
  return key;
}

const identities = {
  ofObjects: new WeakMap<object, number>(),
  ofSymbols: new Map<symbol, number>(),
  count: 0,
};

/** The key of a value that equals only itself. */
function identityOf(value: object | symbol): string {
  const known = (typeof value === "symbol" ? identities.ofSymbols : identities.ofObjects) as Map<
    unknown,
    number
  >;
  if (!known.has(value)) known.set(value, identities.count++);
  return `#${known.get(value)}`;
}

/**
 * An arbitrary but fixed total order on data. It lets a set be stored as a sorted array, so that equal sets are
 * equal as data. Returns 0 exactly when {@link sameData} holds.
 */
export function compareData(a: unknown, b: unknown): number {
  if (a === b) return 0;
  // Stored arrays are sorted by their items' JSON, so the key only separates what JSON cannot.
  return compareText(stringify(a) ?? "", stringify(b) ?? "") || compareText(dataKey(a), dataKey(b));
}

const compareText = (a: string, b: string): number => (a < b ? -1 : Number(a > b));
