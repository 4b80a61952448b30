/** Frozen copies and hashes of plain data, with which the searches store and recognise states. */
import { dataKey } from "./equality.ts";
import { classOf, frozenCopies, isFrozenCopy, maxDepth, type Fields } from "./kinds.ts";
import { PlainDataError } from "./plain.ts";

/**
 * Hashes plain data consistently with {@link dataKey}, but faster and without building a string.
 * @throws PlainDataError
 */
export function hashOf(data: unknown, depth = 0): number {
  if (typeof data === "string") return hashOfText(data);
  if (typeof data === "number" && (data | 0) === data) return data + 0;
  if (typeof data === "function" || typeof data === "symbol") throw new PlainDataError(`a ${typeof data}`);
  if (typeof data !== "object" || data === null) return hashOfText(dataKey(data)) + 1;
  const known = frozenCopies.get(data);
  if (known !== undefined && known !== 0) return known;
  requirePlain(data, depth);
  let hash = 1;
  if (Array.isArray(data)) for (const item of data) hash = mix(hash, hashOf(item, depth + 1));
  else {
    // Summing makes the hash independent of the order of the fields.
    for (const key of Object.keys(data)) {
      const value: unknown = data[key as keyof typeof data];
      if (value !== undefined) hash = (hash + mix(hashOfText(key), hashOf(value, depth + 1))) | 0;
    }
  }
  // V8 stores integers of 30 bits without boxing them.
  hash >>= 2;
  if (known !== undefined) frozenCopies.set(data, hash);
  return hash;
}

function hashOfText(text: string): number {
  let hash = 0;
  for (let index = 0; index < text.length; index++)
    hash = Math.imul(hash + text.charCodeAt(index), 0x01000193);
  return hash >> 2;
}

/** Combines two integers into a well-mixed 32-bit hash, in the manner of MurmurHash3's finaliser. */
export function mix(a: number, b: number): number {
  let x = Math.imul(a, 0x9e3779b1) ^ Math.imul(b + 0x7f4a7c15, 0x85ebca6b);
  x = Math.imul(x ^ (x >>> 16), 0x7feb352d);
  x = Math.imul(x ^ (x >>> 15), 0x846ca68b);
  return x ^ (x >>> 16);
}

function requirePlain(data: object, depth: number): void {
  if (depth > maxDepth) throw new PlainDataError("an object that contains itself");
  const className = Array.isArray(data) ? null : classOf(data);
  if (className !== null) throw new PlainDataError(`a ${className}`);
}

/**
 * Returns a frozen copy with sorted keys. Parts that are already frozen copies are shared, since a step changes little
 * of a state.
 */
export function frozenCopy<T>(data: T): T {
  if (typeof data !== "object" || data === null) return withoutSign(data);
  if (isFrozenCopy(data)) return data;
  const copy = Array.isArray(data) ? data.map(frozenCopy) : copyOfObject(data, frozenCopy);
  frozenCopies.set(copy, 0);
  return Object.freeze(copy) as T;
}

export function unfrozenCopy<T>(data: T): T {
  if (typeof data !== "object" || data === null) return withoutSign(data);
  if (Array.isArray(data)) return data.map(unfrozenCopy) as T;
  return copyOfObject(data, unfrozenCopy);
}

/** An unfrozen copy with its fields in reverse order. */
export function reversedCopy<T>(data: T): T {
  if (typeof data !== "object" || data === null) return withoutSign(data);
  if (Array.isArray(data)) return data.map(reversedCopy) as T;
  return copyOfObject(data, reversedCopy, Object.keys(data).sort().reverse());
}

/** Normalises -0 to 0. */
const withoutSign = <T>(data: T): T => (data === 0 ? (0 as T) : data);

function copyOfObject<T extends object>(
  data: T,
  copy: (value: unknown) => unknown,
  keys: readonly string[] = Object.keys(data).sort(),
): T {
  const result: Record<string, unknown> = {};
  for (const key of keys) {
    const value: unknown = data[key as keyof T];
    if (value === undefined) continue;
    // Assigning to this key would set the prototype.
    if (key === "__proto__") Object.defineProperty(result, key, { enumerable: true, writable: true });
    result[key] = copy(value);
  }
  return result as T;
}

/**
 * Freezes plain data in place, or a normalised copy if it has `undefined` fields or -0. Parts that are `known` to be sealed
 * are skipped, so the cost depends on what a step has changed.
 *
 * @throws PlainDataError without a path, which `requirePlainData` can supply.
 */
export function sealed(data: unknown, known: Set<object>, depth = 0): unknown {
  if (typeof data !== "object") {
    if (typeof data === "string" || typeof data === "boolean") return data;
    if (Number.isFinite(data)) return (data as number) + 0;
    throw new PlainDataError(`a value of type ${typeof data}`);
  }
  if (data === null || known.has(data)) return data;
  if (depth > maxDepth || classOf(data) !== null) throw new PlainDataError("an object that is not plain");
  const result = Array.isArray(data)
    ? sealItems(data, known, depth + 1)
    : sealFields(data as Fields, known, depth + 1);
  known.add(Object.freeze(result));
  return result;
}

function sealItems(items: readonly unknown[], known: Set<object>, depth: number): object {
  let copy: unknown[] | undefined;
  for (let index = 0; index < items.length; index++) {
    const item = sealed(items[index], known, depth);
    if (!Object.is(item, items[index])) (copy ??= [...items])[index] = item;
  }
  return copy ?? items;
}

function sealFields(fields: Fields, known: Set<object>, depth: number): object {
  let copy: Fields | undefined;
  for (const key in fields) {
    const original = fields[key];
    if (original === undefined) delete (copy ??= { ...fields })[key];
    else {
      const value = sealed(original, known, depth);
      if (!Object.is(value, original)) (copy ??= { ...fields })[key] = value;
    }
  }
  return copy ?? fields;
}
