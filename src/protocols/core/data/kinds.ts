/** Tells the kinds of objects apart. Classes are compared by name, because a notebook's objects come from another realm. */

export type Fields = Record<string, unknown>;

/** The field in which the state of a class notes which of its arrays are collections. No identifier has this name, and people are not shown it. */
export const typesKey = "(types)";

/** Like {@link typesKey}, for the records of a state or a message whose keys are in an unusual order. Only a search adds it. */
export const orderKey = "(order)";

/** Data nested deeper than this is assumed to be circular. */
export const maxDepth = 1_000;

export const isObject = (data: unknown): data is Fields => typeof data === "object" && data !== null;

/**
 * `data[key]`, for a for-in loop over records that may have numbers as keys, such as slots. V8 learns only from those keys when such a
 * loop reads `data[key]` itself, so it compiles the loop for them and discards the code at the next name, thousands of times over.
 */
export const fieldOf = (data: object, key: string): unknown => (data as Fields)[key];

/** Whether an object is neither an array nor an instance of a class. */
export const isPlainObject = (data: object): boolean =>
  data.constructor === Object || (!Array.isArray(data) && classOf(data) === null);

/** The class name of an object; null for records and arrays. */
export function classOf(data: object): string | null {
  const prototype = Object.getPrototypeOf(data) as object | null;
  const isArray = Array.isArray(data);
  if (prototype === (isArray ? Array.prototype : Object.prototype) || prototype === null) return null;
  // A record may have a field called `constructor`, so ask the prototype.
  const name = (prototype.constructor as { readonly name?: string } | undefined)?.name;
  const isOfOtherRealm =
    name === (isArray ? "Array" : "Object") && prototypesOf(data).length === (isArray ? 2 : 1);
  return isOfOtherRealm ? null : name || "nameless class";
}

function prototypesOf(data: object): readonly object[] {
  const prototype = Object.getPrototypeOf(data) as object | null;
  return prototype === null ? [] : [prototype, ...prototypesOf(prototype)];
}

/** The built-in class on which an object is based, such as "Map" or "Date". */
const builtInClassOf = (data: object): string => Object.prototype.toString.call(data).slice(8, -1);

/** What an instance holds besides its public fields: a list for a `Map` or `Set`, and undefined if it is hidden. */
export function innerValueOf(instance: object): unknown {
  const builtIn = builtInClassOf(instance);
  if (builtIn === "Map" || builtIn === "Set") return [...(instance as Iterable<unknown>)];
  if (builtIn === "RegExp" || builtIn === "Error") return (instance as RegExp | Error).toString();
  if ("toJSON" in instance && typeof instance.toJSON === "function")
    return { json: instance.toJSON() as unknown };
  const isTransparent = builtIn === "Object" ? !hasPrivateFields(instance) : builtIn.endsWith("Array");
  return isTransparent ? null : undefined;
}

const usesPrivateFields = new WeakMap<object, boolean>();

/** Reflection cannot see a private field, but the source code of a class shows whether it uses one. */
export function hasPrivateFields(instance: object): boolean {
  return prototypesOf(instance).some((prototype) => {
    if (!usesPrivateFields.has(prototype))
      usesPrivateFields.set(prototype, String(prototype.constructor).includes("this.#"));
    return usesPrivateFields.get(prototype);
  });
}

/** The results of `frozenCopy`, which are known to be plain data, with their hashes (0 until first computed). */
export const frozenCopies = new WeakMap<object, number>();

export const isFrozenCopy = (data: object): boolean => frozenCopies.has(data);
