/** A state or message of a protocol is not plain data. */
export class PlainDataError extends TypeError {
  override readonly name = "PlainDataError";
}

/**
 * Serialises plain data canonically, so that equal data gives equal strings whatever the order of its keys. A key whose
 * value is `undefined` counts as missing, and -0 counts as 0.
 * @throws PlainDataError if the data is circular or contains a function, a symbol or an instance of a class.
 */
export function canonicalText(data: unknown, depth = 0): string {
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
      return data === null ? "null" : textOfObject(data, depth + 1);
    case "function":
    case "symbol":
      throw new PlainDataError(`a ${typeof data}`);
  }
}

/** Data nested deeper than this is assumed to be circular. */
const maxDepth = 1_000;

/** Caches the canonical strings of frozen copies. */
const texts = new WeakMap<object, string>();

function textOfObject(data: object, depth: number): string {
  const known = texts.get(data);
  if (known !== undefined) return known;
  requirePlain(data, depth);
  const text = Array.isArray(data) ? textOfList(data, depth) : textOfFields(data, depth);
  if (isFrozenCopy(data)) texts.set(data, text);
  return text;
}

function textOfList(data: readonly unknown[], depth: number): string {
  let text = "[";
  for (const item of data) text += `${canonicalText(item, depth)},`;
  return `${text}]`;
}

function textOfFields(data: object, depth: number): string {
  let text = "{";
  // Frozen copies need sorting too, because JavaScript always lists integer keys first.
  for (const key of Object.keys(data).sort()) {
    const value: unknown = data[key as keyof typeof data];
    if (value !== undefined) text += `${JSON.stringify(key)}:${canonicalText(value, depth)},`;
  }
  return `${text}}`;
}

/**
 * Hashes plain data consistently with {@link canonicalText}, but faster and without building a string.
 * @throws PlainDataError
 */
export function hashOf(data: unknown, depth = 0): number {
  if (typeof data === "string") return hashOfText(data);
  if (typeof data === "number" && (data | 0) === data) return data + 0;
  if (typeof data !== "object" || data === null) return hashOfText(canonicalText(data)) + 1;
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

/** Whether plain data has the same {@link canonicalText} as a frozen copy. */
export function equalsCopy(data: unknown, copy: unknown): boolean {
  if (data === copy || Object.is(data, copy)) return true;
  if (typeof data !== "object" || typeof copy !== "object" || data === null || copy === null) return false;
  if (Array.isArray(data) || Array.isArray(copy)) {
    if (!Array.isArray(data) || !Array.isArray(copy) || data.length !== copy.length) return false;
    for (let index = 0; index < data.length; index++) if (!equalsCopy(data[index], copy[index])) return false;
    return true;
  }
  let fields = 0;
  for (const key of Object.keys(data)) {
    const value: unknown = data[key as keyof typeof data];
    if (value === undefined) continue;
    if (!equalsCopy(value, copy[key as keyof typeof copy])) return false;
    fields++;
  }
  return fields === Object.keys(copy).length;
}

function requirePlain(data: object, depth: number): void {
  if (depth > maxDepth) throw new PlainDataError("an object that contains itself");
  const className = Array.isArray(data) ? null : classOf(data);
  if (className !== null) throw new PlainDataError(`a ${className}`);
}

/** The class name of an object; null for plain objects and arrays. */
export function classOf(data: object): string | null {
  const prototype: unknown = Object.getPrototypeOf(data);
  const plain = Array.isArray(data) ? Array.prototype : Object.prototype;
  if (prototype === plain || prototype === null) return null;
  const className = (data.constructor as { readonly name?: string } | undefined)?.name;
  // Objects and arrays from another realm, such as a notebook cell, are plain too.
  const depth = Array.isArray(data) ? 2 : 1;
  if (className === (Array.isArray(data) ? "Array" : "Object") && ancestorsOf(data) === depth) return null;
  return className ?? "nameless class";
}

function ancestorsOf(data: object): number {
  let count = 0;
  for (let at: unknown = Object.getPrototypeOf(data); at !== null; at = Object.getPrototypeOf(at)) count++;
  return count;
}

export const sameText = (a: unknown, b: unknown): boolean => canonicalText(a) === canonicalText(b);

/** The results of {@link frozenCopy}, which are known to be plain data, with their hashes (0 until first computed). */
const frozenCopies = new WeakMap<object, number>();

export const isFrozenCopy = (data: object): boolean => frozenCopies.has(data);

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
