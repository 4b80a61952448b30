/** Lists the keys of the cells' values for completion, without running getters, proxy traps or any other code of theirs. */
import type { Session } from "node:inspector";
import { types } from "node:util";
import { runInThisContext } from "node:vm";
import { propertyValue } from "./display/properties.ts";
import { declaredNames } from "./preflight.ts";
import { aliasOf } from "./protocol.ts";

/** More matches than anybody reads; a longer prefix finds the others. */
const maxKeys = 1_000;

/** The keys that start with `prefix`, in any case, of the value at a path: a variable's name, followed by keys. */
export function keysAt(
  session: Session,
  [name = "", ...keys]: readonly string[],
  prefix: string,
): readonly string[] {
  try {
    const declared = declaredNames(session).find(
      (variable) => variable === name || variable === aliasOf(name),
    );
    let value: unknown =
      declared === undefined ? propertyValue(globalThis, name) : runInThisContext(declared);
    for (const key of keys)
      value = value === null || value === undefined ? undefined : propertyValue(Object(value) as object, key);
    const start = prefix.toLowerCase();
    return keysOf(value)
      .filter((key) => key.toLowerCase().startsWith(start))
      .slice(0, maxKeys);
  } catch (error) {
    // A variable or an export has no value if its declaration has not finished.
    if (error instanceof ReferenceError) return [];
    throw error;
  }
}

/** A value's own keys, followed by the members of its classes. Indices and what every object inherits are left out. */
function keysOf(value: unknown): readonly string[] {
  if (value === null || value === undefined) return [];
  const lists: string[][] = [];
  for (let holder: unknown = Object(value); holder !== null; holder = Object.getPrototypeOf(holder)) {
    if (holder === Object.prototype || types.isProxy(holder)) break;
    const isOwn = lists.length === 0;
    // Listing the indices would be slow, and the prototype has `length` too.
    const isIndexed =
      isOwn && (typeof value === "string" || Array.isArray(value) || ArrayBuffer.isView(value));
    const names = isIndexed ? [] : Object.getOwnPropertyNames(holder);
    lists.push(isOwn ? names : names.filter((key) => key !== "constructor").sort());
  }
  return [...new Set(lists.flat())];
}
