/** Data that JSON can represent without loss. */
export type Json =
  | null
  | boolean
  | number
  | string
  | readonly Json[]
  | { readonly [key: string]: Json | undefined };

/**
 * Encodes a solution's values as JSON, and decodes them again. Values that JSON lacks are tagged:
 *
 * - a `Map` is `{ "@class": "Map", "@items": [[key, value], …] }`, and a `Set` the same with its members;
 * - an object of the solution's own class is its fields and `"@class"`, the name of the class;
 * - a sparse array is its fields and `"@class": "Array"`; an object without a prototype has the class `null`;
 * - `NaN`, `Infinity`, `undefined` in an array and `5n` are `{ "@value": "NaN" }` and so on.
 *
 * Invariant: the encoding contains everything that the solution can remember, so equal data means equal state.
 */

/** The classes that a solution declares. */
export class OwnClasses {
  readonly #prototypes = new Map<string, object>();
  readonly #names = new WeakMap<object, string>();
  readonly #isComplete: boolean;

  /** @param isComplete whether all classes are registered with `add`. Otherwise, each is registered when its first instance is seen. */
  constructor(isComplete = false) {
    this.#isComplete = isComplete;
  }

  /** A class that is declared inside a function is created anew by each call. The latest one replaces the others. */
  add(prototype: object, name: string): void {
    this.#prototypes.set(name, prototype);
    this.#names.set(prototype, name);
  }

  prototypeOf(name: string): object | undefined {
    return this.#prototypes.get(name);
  }

  /** Null for a class that is not the solution's own. */
  nameOf(prototype: object): string | null {
    const name = className(prototype);
    if (!this.#isComplete && !this.#names.has(prototype) && !(name in globalThis)) this.add(prototype, name);
    return this.#names.get(prototype) ?? null;
  }
}

function className(prototype: object): string {
  const made: unknown = Object.getOwnPropertyDescriptor(prototype, "constructor")?.value;
  const name: unknown =
    typeof made === "function" ? Object.getOwnPropertyDescriptor(made, "name")?.value : undefined;
  return typeof name === "string" && name !== "" ? name : "anonymous";
}

/** No correct result comes near these limits. */
const maxDepth = 60;
const maxItems = 20_000;

/** Control characters, lone surrogates and direction marks: no correct result has them, and they can garble terminals and reports. */
const unprintable = /[\p{Cc}\p{Cs}\u2028-\u202E\u2066-\u2069]/u;

export class NotPlainData extends Error {
  override readonly name = "NotPlainData";
}

/**
 * A copy of the value as plain data. Fields that are undefined are omitted, as in JSON. Each property is read exactly once, so a
 * getter or a proxy cannot show the judge two different values.
 *
 * @throws NotPlainData with a message such as "is undefined", which callers print after "The result".
 */
export function plainData(value: unknown, classes: OwnClasses = new OwnClasses(true)): Json {
  if (value === undefined) throw new NotPlainData("is undefined");
  return new Encoder(classes).copy(value, top, 0);
}

const top = "the top level";

class Encoder {
  readonly #classes: OwnClasses;
  #count = 0;
  #isInGetter = false;

  constructor(classes: OwnClasses) {
    this.#classes = classes;
  }

  copy(item: unknown, path: string, depth: number): Json {
    if (++this.#count > maxItems) throw new NotPlainData(`has more than ${maxItems} items`);
    if (depth > maxDepth)
      throw new NotPlainData(`is nested more than ${maxDepth} levels deep, or contains itself`);
    switch (typeof item) {
      case "string":
        if (unprintable.test(item))
          throw new NotPlainData(`has a control character in the string at ${path}`);
        return item;
      case "boolean":
        return item;
      case "number":
        if (!Number.isFinite(item)) return { "@value": String(item) };
        return item === 0 ? 0 : item; // JSON has no -0.
      case "undefined":
        return { "@value": "undefined" };
      case "bigint":
        return { "@value": `${item}n` };
      case "object":
        return item === null ? null : this.#structure(item, path, depth + 1);
      case "function":
      case "symbol":
        throw new NotPlainData(`has a ${typeof item} at ${path}`);
    }
  }

  #structure(item: object, path: string, depth: number): Json {
    if (Array.isArray(item)) {
      if (item.length > maxItems) throw new NotPlainData(`has more than ${maxItems} items`);
      if (Object.keys(item).length === item.length) return this.#items(item, path, depth);
      return { "@class": "Array", length: item.length, ...this.#fields(item, path, depth) };
    }
    const fields = this.#fields(item, path, depth);
    const prototype = Object.getPrototypeOf(item) as object | null;
    if (prototype === Object.prototype) return fields;
    if (prototype === null) return { "@class": "null", ...fields };
    const collection = item instanceof Map ? "Map" : item instanceof Set ? "Set" : null;
    const isOwn = prototype !== Map.prototype && prototype !== Set.prototype;
    const name = isOwn ? this.#classes.nameOf(prototype) : collection;
    if (name === null)
      throw new NotPlainData(`has an instance of the unsupported class ${className(prototype)} at ${path}`);
    return {
      "@class": name,
      ...(collection !== null && { "@items": this.#items([...(item as Set<unknown>)], path, depth) }),
      ...(isOwn && this.#getters(item, prototype, path, depth)),
      ...fields,
    };
  }

  #items(items: readonly unknown[], path: string, depth: number): readonly Json[] {
    return items.map((one, nth) => this.copy(one, `${path}[${nth}]`, depth));
  }

  #fields(item: object, path: string, depth: number): Readonly<Record<string, Json>> {
    const fields: Record<string, Json> = {};
    for (const key of Object.keys(item)) {
      if (key === "__proto__") throw new NotPlainData(`has a field called __proto__ at ${path}`);
      if (unprintable.test(key))
        throw new NotPlainData(`has a control character in the name of a field at ${path}`);
      const field = (item as Readonly<Record<string, unknown>>)[key];
      if (field !== undefined) fields[key] = this.copy(field, path === top ? key : `${path}.${key}`, depth);
    }
    return fields;
  }

  /** The values of a class's getters, because an exercise may read one of them as a field. */
  #getters(item: object, prototype: object, path: string, depth: number): Readonly<Record<string, Json>> {
    const values: Record<string, Json> = {};
    if (this.#isInGetter) return values;
    this.#isInGetter = true;
    for (let one = prototype; !builtIn.includes(one); one = Object.getPrototypeOf(one) as object) {
      for (const [key, descriptor] of Object.entries(Object.getOwnPropertyDescriptors(one))) {
        if (descriptor.get === undefined) continue;
        try {
          values[key] ??= this.copy(Reflect.get(item, key), path, depth);
        } catch {
          // A getter that throws or returns a function is not a part of the state.
        }
      }
    }
    this.#isInGetter = false;
    return values;
  }
}

const builtIn: readonly unknown[] = [null, Object.prototype, Map.prototype, Set.prototype];

/** The tag of encoded data, such as "Map" or "NaN". Null for ordinary JSON. */
export function kindOf(data: unknown): string | null {
  if (typeof data !== "object" || data === null) return null;
  const { "@value": scalar, "@class": name } = data as Encoded;
  return scalar ?? name ?? null;
}

/** Options of {@link revived}. */
export interface Revival {
  /** The solution's own classes. If they are not given, their instances become plain objects. */
  readonly classes?: OwnClasses;
  readonly isFrozen?: boolean;
  /** Called with each `Map` and `Set`, since those cannot be frozen. */
  readonly collected?: (collection: Collection) => void;
}

export type Collection = Map<unknown, unknown> | Set<unknown>;

/** An object as {@link plainData} encodes it. */
type Encoded = Readonly<Record<string, Json>> & {
  readonly "@class"?: string;
  readonly "@items"?: readonly Json[];
  readonly "@value"?: string;
};

/** The inverse of {@link plainData}. */
export function revived(data: unknown, options: Revival = {}): unknown {
  if (typeof data !== "object" || data === null) return data;
  const { "@value": scalar } = data as Encoded;
  if (scalar !== undefined) return scalarOf(scalar);
  const made = Array.isArray(data)
    ? data.map((item) => revived(item, options))
    : withFields(data as Encoded, options);
  return options.isFrozen === true ? Object.freeze(made) : made;
}

function scalarOf(text: string): unknown {
  if (text === "undefined") return undefined;
  return text.endsWith("n") ? BigInt(text.slice(0, -1)) : Number(text);
}

function withFields(data: Encoded, options: Revival): object {
  const { "@class": name, "@items": items, ...fields } = data;
  const made = (name === undefined ? {} : emptyOf(name, items, options)) as Record<string, unknown>;
  const isOwn = name !== undefined && name !== "Array";
  for (const key of Object.keys(fields)) {
    // The value of a getter was encoded too, and must not be assigned.
    if (!isOwn || !(key in made)) made[key] = revived(fields[key], options);
  }
  return made;
}

/** Creates an instance of the named class, without any fields yet. A `Map` or `Set` is created with its items. */
function emptyOf(name: string, items: readonly Json[] | undefined, options: Revival): object {
  if (name === "Array") return [];
  const known: Readonly<Record<string, object | null>> = {
    Map: Map.prototype,
    Set: Set.prototype,
    null: null,
  };
  const prototype = Object.hasOwn(known, name) ? known[name]! : options.classes?.prototypeOf(name);
  if (items === undefined)
    return Object.create(prototype === undefined ? Object.prototype : prototype) as object;
  const all = items.map((item) => revived(item, options));
  const isMap = prototype === Map.prototype || prototype instanceof Map;
  const collection = isMap ? new Map(all as [unknown, unknown][]) : new Set(all);
  options.collected?.(collection);
  return prototype === undefined ? collection : (Object.setPrototypeOf(collection, prototype) as object);
}
