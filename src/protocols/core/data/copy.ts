/** Copies any data, and normalises it: `undefined` fields are dropped, and -0 becomes 0. */
import { isSparseArray } from "../sparse-array.ts";
import { classOf, fieldOf, isObject, isPlainObject, maxDepth, type Fields } from "./kinds.ts";

/**
 * A deep copy that later changes to `data` do not affect. Instances of classes other than `Map` and `Set` are shared,
 * because they cannot be copied faithfully. Sparse arrays are immutable and are shared too, so a long log costs
 * nothing.
 * @param earlier an immutable earlier copy, with which the result shares all unchanged parts.
 */
export function copyOf<T>(data: T, earlier?: unknown): T {
  return isObject(data) || data === 0 ? (unlessCircular(copy, data, earlier) as T) : data;
}

/**
 * The data without `undefined` fields and -0; the very same object if it has none.
 *
 * @param earlier a normalised version of the data. The parts that it shares with `data` are skipped.
 */
export function normalised<T>(data: T, earlier?: unknown): T {
  return Object.is(data, earlier) ? data : (unlessCircular(normalise, data, earlier) as T);
}

const tooDeep = new RangeError("The data contains itself.");

/** Circular data is not plain data, so it is passed on as it is, like an instance of a class. */
function unlessCircular(convert: typeof copy, data: unknown, earlier: unknown): unknown {
  try {
    return convert(data, earlier, 0);
  } catch (error) {
    if (error !== tooDeep) throw error;
    return data;
  }
}

function copy(data: unknown, earlier: unknown, depth: number): unknown {
  if (!isObject(data)) return data === 0 ? 0 : data;
  if (depth > maxDepth) throw tooDeep;
  if (Array.isArray(data)) return copyArray(data, Array.isArray(earlier) ? earlier : undefined, depth + 1);
  if (!isPlainObject(data)) return copyCollection(data, depth + 1);
  if (isSparseArray(data)) return normalise(data, earlier, depth);
  return copyFields(data, isObject(earlier) ? earlier : undefined, depth + 1);
}

function copyArray(items: unknown[], earlier: unknown[] | undefined, depth: number): unknown[] {
  const result = items.slice();
  let isEqual = earlier?.length === items.length;
  for (let index = 0; index < items.length; index++) {
    const old = earlier?.[index];
    const item = items[index];
    if (isObject(item) || item === 0) result[index] = copy(item, old, depth);
    isEqual &&= result[index] === old;
  }
  return isEqual ? earlier! : result;
}

function copyFields(data: Fields, earlier: Fields | undefined, depth: number): Fields {
  const result = emptyLike(data);
  let isEqual = earlier !== undefined;
  for (const key in data) {
    let value = fieldOf(data, key);
    if (value === undefined) continue;
    if (isObject(value)) value = copy(value, earlier?.[key], depth);
    else if (value === 0) value = 0;
    // Assigning to this key would set the prototype.
    if (key === "__proto__")
      Object.defineProperty(result, key, { enumerable: true, writable: true, configurable: true });
    result[key] = value;
    isEqual &&= value === earlier![key];
  }
  return isEqual && haveSameKeys(result, earlier!) ? earlier! : result;
}

function copyCollection(data: object, depth: number): object {
  const name = classOf(data);
  const copyItem = (item: unknown): unknown => copy(item, undefined, depth);
  if (name === "Set") return new Set(Array.from(data as Set<unknown>, copyItem));
  if (name !== "Map") return data;
  return new Map(Array.from(data as Map<unknown, unknown>, ([key, value]) => [key, copyItem(value)]));
}

function normalise(data: unknown, earlier: unknown, depth: number): unknown {
  if (!isObject(data)) return data === 0 ? 0 : data;
  if (depth > maxDepth) throw tooDeep;
  if (Array.isArray(data))
    return normaliseArray(data, Array.isArray(earlier) ? earlier : undefined, depth + 1);
  return isPlainObject(data)
    ? normaliseFields(data, isObject(earlier) ? earlier : undefined, depth + 1)
    : data;
}

function normaliseArray(items: unknown[], earlier: unknown[] | undefined, depth: number): unknown[] {
  let result = items;
  for (let index = 0; index < items.length; index++) {
    const item = items[index];
    const old = earlier?.[index];
    if (isObject(item) ? item === old : !Object.is(item, -0)) continue;
    const normal = normalise(item, old, depth);
    if (Object.is(normal, item)) continue;
    if (result === items) result = items.slice();
    result[index] = normal;
  }
  return result;
}

function normaliseFields(data: Fields, earlier: Fields | undefined, depth: number): Fields {
  let result = data;
  for (const key in data) {
    const value = fieldOf(data, key);
    let normal: unknown;
    if (isObject(value)) {
      const old = earlier?.[key];
      if (value === old || (normal = normalise(value, old, depth)) === value) continue;
    } else if (Object.is(value, -0)) normal = 0;
    else if (value !== undefined) continue;
    if (result === data)
      result = Object.setPrototypeOf({ ...data }, Object.getPrototypeOf(data) as object | null) as Fields;
    if (normal === undefined) delete result[key];
    else result[key] = normal;
  }
  return result;
}

const emptyLike = (data: Fields): Fields => ("toString" in data ? {} : (Object.create(null) as Fields));

/** Key order matters, because a step can observe it. */
function haveSameKeys(a: object, b: object): boolean {
  const [left, right] = [Object.keys(a), Object.keys(b)];
  return isPlainObject(b) && left.length === right.length && left.every((key, index) => key === right[index]);
}
