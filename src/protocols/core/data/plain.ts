import { classOf, isFrozenCopy, maxDepth } from "./kinds.ts";

/** A state or message of a protocol is not plain data. */
export class PlainDataError extends TypeError {
  override readonly name = "PlainDataError";
}

/**
 * Checks that a value is plain data, as all states, messages, requests, decisions, disks and property memories must be.
 * Plain data is what JSON can represent: strings, finite numbers, booleans, null, arrays without holes, and objects
 * with only their own fields. An `undefined` field counts as missing, -0 counts as 0, and the value itself may be
 * `undefined`.
 * @param known a cache of objects that have passed the check.
 * @throws PlainDataError whose message is a noun phrase that says what was found, and where.
 */
export function requirePlainData(data: unknown, known: WeakSet<object> | null = null): void {
  if (data === undefined) return;
  const trail: Trail = [];
  const problem = problemIn(data, trail, known);
  if (problem === null) return;
  throw new PlainDataError(trail.length === 0 ? problem : `${problem} at ${formatPath(trail)}`);
}

type Trail = (string | number)[];

let lastUndefinedField: Trail | null = null;

/**
 * Like {@link requirePlainData}, but also returns the path of a field that is `undefined`, or null. It costs a search nothing
 * to learn that from the check that it makes anyway.
 */
export function undefinedFieldIn(data: unknown, known: WeakSet<object> | null = null): string | null {
  lastUndefinedField = null;
  requirePlainData(data, known);
  return lastUndefinedField && formatPath(lastUndefinedField);
}

/** Describes the first part that is not plain data and leaves its path in `trail`; null if there is none. */
function problemIn(data: unknown, trail: Trail, known: WeakSet<object> | null): string | null {
  switch (typeof data) {
    case "string":
    case "boolean":
      return null;
    case "number":
      return Number.isFinite(data) ? null : String(data);
    case "undefined":
      return "undefined in an array";
    case "object": {
      if (data === null || isFrozenCopy(data) || known?.has(data) === true) return null;
      if (trail.length > maxDepth) return circularProblem(trail);
      const problem = Array.isArray(data)
        ? problemInList(data, trail, known)
        : problemInObject(data, trail, known);
      if (problem === null) known?.add(data);
      return problem;
    }
    case "bigint":
    case "function":
    case "symbol":
      return `a ${typeof data}`;
  }
}

function circularProblem(trail: Trail): string {
  trail.length = 0;
  return "an object that contains itself";
}

function problemInList(list: readonly unknown[], trail: Trail, known: WeakSet<object> | null): string | null {
  const className = classOf(list);
  if (className !== null) return `a ${className}`;
  // Extra fields of an array add keys, and holes remove them. Listing the keys of a long one would make a string of each index.
  const fields = list.length < 100 ? Reflect.ownKeys(list).length - 1 : Object.values(list).length;
  if (fields !== list.length) return "an array with holes or named properties";
  for (let index = 0; index < list.length; index++) {
    trail.push(index);
    const problem = problemIn(list[index], trail, known);
    if (problem !== null) return problem;
    trail.pop();
  }
  return null;
}

function problemInObject(data: object, trail: Trail, known: WeakSet<object> | null): string | null {
  const className = classOf(data);
  if (className !== null) return `a ${className}`;
  for (const key of Reflect.ownKeys(data)) {
    if (typeof key === "symbol") return "a field whose name is a symbol";
    const descriptor = Object.getOwnPropertyDescriptor(data, key)!;
    const value: unknown = descriptor.value;
    trail.push(key);
    if (!("value" in descriptor)) return "a getter";
    if (descriptor.enumerable !== true) return "a non-enumerable field";
    if (key === "__proto__") return "a field called __proto__";
    if (value === undefined) lastUndefinedField ??= [...trail];
    const problem = value === undefined ? null : problemIn(value, trail, known);
    if (problem !== null) return problem;
    trail.pop();
  }
  return null;
}

/** Formats a path such as `votes.3.ballot`, shortening long ones in the middle. */
function formatPath(trail: Readonly<Trail>): string {
  const steps = trail.length <= 8 ? trail : [...trail.slice(0, 4), "…", ...trail.slice(-3)];
  return `\`${steps.join(".")}\``;
}
