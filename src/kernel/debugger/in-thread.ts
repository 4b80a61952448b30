/**
 * Functions that the debugger serialises and runs in the cell thread through V8's inspector. Each must therefore be
 * self-contained.
 */

/** Copies `count` elements from `start` into an object, by index. Holes in a sparse array are preserved. */
export function elements(list: ArrayLike<unknown>, start: number, count: number): object {
  const found = { __proto__: null };
  for (let index = start; index < start + count; index++) {
    const element = Reflect.getOwnPropertyDescriptor(list, index);
    if (element) Reflect.defineProperty(found, index, element);
  }
  return found;
}

/** The properties of a list other than its elements. */
export function extras(list: object): object {
  const found = { __proto__: null };
  for (const key of Reflect.ownKeys(list)) {
    if (key === "length" || (typeof key === "string" && /^\d+$/.test(key))) continue;
    const property = Reflect.getOwnPropertyDescriptor(list, key);
    if (property) Reflect.defineProperty(found, key, property);
  }
  return found;
}

/** A range of a Map's entries as alternating keys and values, or a range of a Set's values. */
export function entries(
  collection: Map<unknown, unknown> | Set<unknown>,
  start: number,
  count: number,
): readonly unknown[] {
  const found: unknown[] = [];
  let index = 0;
  // Use the built-in iterators, since a subclass may have overridden them.
  const all: Iterable<unknown> =
    collection instanceof Map
      ? Map.prototype.entries.call(collection)
      : Set.prototype.values.call(collection);
  for (const entry of all) {
    if (index >= start + count) break;
    if (index >= start) found.push(...(collection instanceof Map ? (entry as readonly unknown[]) : [entry]));
    index += 1;
  }
  return found;
}

export function property(target: object, name: string): unknown {
  return Reflect.get(target, name);
}

export function assign(target: object, name: string, value: unknown): unknown {
  if (!Reflect.set(target, name, value)) throw new TypeError(`"${name}" cannot be changed.`);
  return Reflect.get(target, name);
}

/** Renders a value as a MIME bundle in JSON. Returns undefined if rendering is asynchronous and `mayWait` is false. */
export function renderValue(global: object, value: unknown, mayWait: boolean): unknown {
  const render: unknown = Reflect.get(global, Symbol.for("paxoslab.render"));
  const rendering: unknown =
    typeof render === "function" ? Reflect.apply(render, undefined, [value]) : undefined;
  if (!(rendering instanceof Promise)) return JSON.stringify(rendering);
  return mayWait ? rendering.then((settled) => JSON.stringify(settled)) : undefined;
}

/** Stashes a value under a global symbol, where the script of copyToGlobals reads it. */
export function storeValue(global: object, value: unknown): void {
  Reflect.set(global, Symbol.for("paxoslab.parked"), value);
}

/** Reads variables through `[name, getter]` pairs, and returns an object with those that are initialised. */
export function readAll(...readers: readonly { readonly 0: string; readonly 1: () => unknown }[]): object {
  const found = { __proto__: null };
  for (const { 0: name, 1: read } of readers) {
    try {
      Reflect.defineProperty(found, name, { value: read(), enumerable: true });
    } catch {
      // The variable is uninitialised, because its cell failed or was interrupted.
    }
  }
  return found;
}
