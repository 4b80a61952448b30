// Runs in the submission's realm.
import { allowedGlobals, globalsBeyondAllowed, membersBeyond } from "../../engine/check/index.ts";
import { compareText, notPortable, numberText } from "./portable.ts";

const notEverywhere = "not every sandbox of the grader has it";

/** These explain their absence. `Date` and `Buffer` are among them although the checker allows them, as not every sandbox could. */
const absentFunctions = [
  "Date",
  "eval",
  "fetch",
  "queueMicrotask",
  "setImmediate",
  "setInterval",
  "setTimeout",
] as const;

const absentObjects = ["Buffer", "crypto", "navigator", "performance", "process"] as const;

/** Node's console methods, which become no-ops so that a student's debug output does not break a solution. */
const consoleMethods =
  "assert clear count countReset debug dir dirxml error group groupCollapsed groupEnd info log profile profileEnd table time timeEnd timeLog timeStamp trace warn".split(
    " ",
  );

/**
 * Removes everything from a realm that is not on the list of what a step may use. Clocks, random numbers and timers throw an error that
 * explains why they are unavailable. What remains behaves alike in `check`, in the browser and in both sandboxes.
 *
 * This only guards against honest mistakes. Deliberate attacks are stopped by the sandbox around the realm.
 */
export function purify(realm: typeof globalThis): void {
  const set = (target: object, name: string, value: unknown): void => {
    Object.defineProperty(target, name, { value, writable: true, configurable: true });
  };
  for (const name of globalsBeyondAllowed(realm)) Reflect.deleteProperty(realm, name);
  for (const [name, members] of Object.entries(allowedGlobals)) {
    if (notPortable.includes(name)) continue;
    const owner = Object(Reflect.get(realm, name)) as object;
    for (const key of membersBeyond(members, owner)) {
      const refuse = forbiddenFunction(`${name}.${key}`);
      if (typeof Reflect.get(owner, key) === "function") set(owner, key, refuse);
      else Object.defineProperty(owner, key, { get: refuse, configurable: true });
    }
  }
  for (const name of absentFunctions) set(realm, name, forbiddenFunction(name));
  for (const made of [() => 0, async () => 0, function* () {}, async function* () {}]) {
    set(
      Object.getPrototypeOf(made) as object,
      "constructor",
      forbiddenFunction("compiling code from a string"),
    );
  }
  set(realm, "Function", Object.assign(forbiddenFunction("Function"), { prototype: Function.prototype }));
  set(realm.Date, "now", forbiddenFunction("Date.now"));
  for (const name of absentObjects) {
    Object.defineProperty(realm, name, { get: forbiddenFunction(name), configurable: true });
  }
  for (const name of notPortable) {
    const path = name.split(".");
    const owner = path
      .slice(0, -1)
      .reduce<object | undefined>((part, key) => part && Reflect.get(part, key), realm);
    const get = forbiddenFunction(name, notEverywhere);
    if (owner !== undefined)
      Object.defineProperty(owner, path.at(-1)!, { get, set: undefined as never, configurable: true });
  }
  set(realm.String.prototype, "localeCompare", localeCompare);
  for (const { prototype } of [realm.Number, realm.BigInt]) set(prototype, "toLocaleString", toLocaleString);
  set(realm, "structuredClone", plainClone);
  const ignore = (): void => undefined;
  set(realm, "console", Object.fromEntries(consoleMethods.map((name) => [name, ignore])));
}

function localeCompare(
  this: unknown,
  other: unknown,
  _locale?: unknown,
  options: { numeric?: boolean } = {},
): number {
  const unknown = Object.keys(options).find((key) => key !== "numeric");
  if (unknown !== undefined) forbiddenFunction(`The option ${unknown} of localeCompare`, notEverywhere)();
  return compareText(String(this), String(other), options.numeric === true);
}

function toLocaleString(this: number | bigint): string {
  return numberText(this.valueOf());
}

/**
 * Like the standard `structuredClone`, for the values that a state may contain. A class instance becomes a plain
 * object.
 */
function plainClone(value: unknown): unknown {
  if (typeof value === "function" || typeof value === "symbol")
    throw new TypeError(`${String(value)} could not be cloned.`);
  if (typeof value !== "object" || value === null) return value;
  if (value instanceof Map)
    return new Map([...value].map(([key, item]) => [plainClone(key), plainClone(item)]));
  if (value instanceof Set) return new Set([...value].map(plainClone));
  // A project may clone its whole state in every step, so this avoids intermediate arrays.
  const copy = (Array.isArray(value) ? Object.assign([], { length: value.length }) : {}) as Record<
    string,
    unknown
  >;
  for (const key of Object.keys(value)) copy[key] = plainClone((value as Record<string, unknown>)[key]);
  return copy;
}

function forbiddenFunction(name: string, reason = "results may depend only on the arguments"): () => never {
  return function refused(): never {
    throw new Error(`${name} is not available in an exercise: ${reason}.`);
  };
}
