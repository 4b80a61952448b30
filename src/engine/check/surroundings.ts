import {
  milliseconds,
  sameData,
  type Chooser,
  type Context,
  type Input,
  type NodeId,
  type Time,
  type Transition,
  type ProtocolTypes,
} from "../../protocols/core/index.ts";
import { allowedGlobals, membersBeyond } from "./allowed.ts";
import { workMeter } from "./work-meter.ts";

/**
 * A global that makes a step impure: a clock, a random number generator, a timer or the environment. During a search
 * these globals are wrapped. They still work, and the wrapper only records the call.
 */
export interface ImpureFunction {
  readonly owner: object;
  readonly key: string;
  /** Such as `Date.now`. */
  readonly name: string;
  /** What a call does, as in "step reads the clock". */
  readonly impurity: string;
  /** Whether only calls without arguments are impure; `new Date(0)`, for example, is pure. */
  readonly withoutArguments?: boolean;
}

const clock = "reads the system clock";
const randomness = "draws a random number";
const background = "starts asynchronous work";
const variables = "reads environment variables";
const localeDependence = "formats a time using the system's locale or time zone";

/** The impurity of whatever is not in allowed.ts, unless a more precise one is known. */
export const unlistedUse = "uses something that may depend on more than its arguments";

/** The impure functions that models often call, by their path from the global object. */
const impurePaths: readonly (readonly [path: string, keys: readonly string[], impurity: string])[] = [
  ["Math", ["random"], randomness],
  ["crypto", ["getRandomValues", "randomUUID"], randomness],
  ["Date", ["now"], clock],
  ["Temporal", ["Now"], clock],
  ["performance", ["now"], clock],
  ["process", ["hrtime", "uptime", "cpuUsage", "memoryUsage"], clock],
  ["process.hrtime", ["bigint"], clock],
  ["process", ["env"], variables],
  ["Intl.DateTimeFormat.prototype", ["format", "formatToParts"], localeDependence],
  ["", ["setTimeout", "setInterval", "setImmediate", "queueMicrotask", "fetch"], background],
];

function impureFunctions(): readonly ImpureFunction[] {
  const unlisted = Object.entries(allowedGlobals).map(
    ([name, members]) => [name, membersBeyond(members, at(name) ?? {}), unlistedUse] as const,
  );
  const named = [...unlisted, ...impurePaths].flatMap(([path, keys, impurity]) => {
    const owner = keys.length === 0 ? null : at(path);
    if (owner === null) return [];
    return keys.map((key) => ({ owner, key, impurity, name: path === "" ? key : `${path}.${key}` }));
  });
  return [
    ...new Map(named.map((one) => [one.name, one])).values(),
    { owner: globalThis, key: "Date", impurity: clock, name: "new Date()", withoutArguments: true },
  ];
}

function at(path: string): object | null {
  let found: unknown = globalThis;
  for (const key of path.split(".").filter((step) => step !== "")) {
    found = (found as Record<string, unknown> | null | undefined)?.[key];
  }
  return (typeof found === "object" || typeof found === "function") && found !== null ? found : null;
}

/** The number of active searches. The first installs the wrappers, and the last removes them. */
let watchers = 0;
let restoreGlobals: readonly (() => void)[] = [];
/** Whether code that should be pure is running. `found` describes the first impure call that this code has made. */
let isInPureCall = false;
let found: string | null = null;
let calls = 0;
let isMuted = false;

/** How often a model's code has been called. A search checks its limits whenever this has changed. */
export const modelCalls = (): number => calls;

/** Incremented when a model's code is entered and when it is left. */
let activity: Int32Array = new Int32Array(1);

/** Keeps that count in shared memory, where another thread can see that the code does not return. */
export function countCallsIn(counter: Int32Array): void {
  activity = counter;
}

/** A call of a model's code that has not returned. */
export interface RunningCall {
  /** Undefined unless the function is `step`. */
  readonly step:
    | { readonly node: NodeId; readonly state: unknown; readonly input: Input<ProtocolTypes> }
    | undefined;
  /** The reading of the host's clock when the call began. */
  readonly since: number;
}

const running: { -readonly [Key in keyof RunningCall]: RunningCall[Key] } = { step: undefined, since: 0 };
let readClock: (() => number) | undefined;

/** For a host that is about to terminate the model's code, or has just done so. */
export const runningCall = (): RunningCall | null => (isInPureCall ? { ...running } : null);

/** Runs work in which {@link runningCall} can tell since when a call has been running. */
export function timingCalls<T>(clock: () => number, work: () => T): T {
  const outer = readClock;
  readClock = clock;
  try {
    return work();
  } finally {
    readClock = outer;
  }
}

/**
 * Records impure calls until the returned function is called.
 *
 * @param others further functions to watch on this host.
 */
export function watchSurroundings(others: readonly ImpureFunction[] = []): () => void {
  if (watchers++ === 0) restoreGlobals = [...impureFunctions().map(watch), ...allowPrinting()];
  const extra = others.map(watch);
  return () => {
    for (const undo of extra) undo();
    if (--watchers === 0) for (const undo of restoreGlobals.toReversed()) undo();
  };
}

/** Records impure calls while this work is done. */
export function whileWatched<T>(work: () => T): T {
  const stopWatching = watchSurroundings();
  try {
    return work();
  } finally {
    stopWatching();
  }
}

/** Calls code that should be pure. Returns its result and a description of its first impure call, if any. */
export function callPurely<T>(
  question: () => T,
  step?: RunningCall["step"],
): { readonly answer: T; readonly impurity: string | null } {
  const isOuter = !isInPureCall;
  if (isOuter && readClock !== undefined) {
    running.step = step;
    running.since = readClock();
  }
  isInPureCall = true;
  calls++;
  workMeter()?.charge("call");
  if (isOuter) {
    found = null;
    activity[0]!++;
  }
  try {
    const answer = question();
    return { answer, impurity: found };
  } finally {
    if (isOuter) {
      isInPureCall = false;
      activity[0]!++;
    }
  }
}

/** Runs `work` with console output suppressed, so that a step which is repeated as a check prints only once. */
export function muted<T>(work: () => T): T {
  const wasMuted = isMuted;
  isMuted = true;
  try {
    return work();
  } finally {
    isMuted = wasMuted;
  }
}

/** Runs work that may be terminated from outside, which skips the `finally` blocks above. */
export function survivingTermination<T>(work: () => T): T {
  const before = { watchers, isInPureCall, isMuted };
  try {
    return work();
  } finally {
    ({ watchers, isInPureCall, isMuted } = before);
  }
}

/** Exempts printing. The console reads clocks and environment variables, but that cannot affect the result of a step. */
function allowPrinting(): readonly (() => void)[] {
  const consoleMethods = [
    "log",
    "info",
    "debug",
    "warn",
    "error",
    "trace",
    "dir",
    "table",
    "assert",
    "count",
  ];
  const printers = [
    ...[...consoleMethods, "group", "groupEnd"].map((key) => [at("console"), key] as const),
    ...["process.stdout", "process.stderr"].map((path) => [at(path), "write"] as const),
  ];
  return printers.flatMap(([owner, key]) => {
    const original: unknown = owner && Reflect.get(owner, key);
    if (owner === null || typeof original !== "function") return [];
    const wasOwn = Object.hasOwn(owner, key);
    Reflect.set(owner, key, new Proxy(original, { apply: print }));
    return () => (wasOwn ? Reflect.set(owner, key, original) : Reflect.deleteProperty(owner, key));
  });
}

function print(printer: () => unknown, self: unknown, given: unknown[]): unknown {
  if (isMuted) return true;
  const wasInPureCall = isInPureCall;
  isInPureCall = false;
  try {
    return Reflect.apply(printer, self, given);
  } finally {
    isInPureCall = wasInPureCall;
  }
}

function noteImpurity(impurity: string, name: string): void {
  if (!isInPureCall) return;
  if (found === null || (found.startsWith(unlistedUse) && impurity !== unlistedUse))
    found = `${impurity} (${name})`;
}

/** Records from now on that a global is read. Its value stays the same object, and is not loaded earlier than it would be. */
export function watchReading(name: string): void {
  const original = Object.getOwnPropertyDescriptor(globalThis, name)!;
  let read = original.get?.bind(globalThis) ?? ((): unknown => original.value);
  Object.defineProperty(globalThis, name, {
    configurable: true,
    get: (): unknown => (noteImpurity(unlistedUse, name), read()),
    set(value: unknown) {
      read = () => value;
    },
  });
}

function watch({ owner, key, impurity, name, withoutArguments = false }: ImpureFunction): () => void {
  const holder = holderOf(owner, key);
  const descriptor = holder && Object.getOwnPropertyDescriptor(holder, key);
  if (!holder || descriptor?.configurable !== true) return () => undefined;
  const note = (given: readonly unknown[]): void => {
    if (!(withoutArguments && given.length > 0)) noteImpurity(impurity, name);
  };
  const watched = (original: unknown): unknown =>
    typeof original !== "function"
      ? watchedFields(original, () => note([]))
      : new Proxy(original, {
          apply(target, self, given: unknown[]) {
            note(withoutArguments ? [] : given);
            return Reflect.apply(target, self, given) as unknown;
          },
          construct(target, given: unknown[], maker) {
            note(given);
            return Reflect.construct(target, given, maker) as object;
          },
        });
  const part = "value" in descriptor ? "value" : "get";
  Object.defineProperty(holder, key, { ...descriptor, [part]: watched(Reflect.get(descriptor, part)) });
  return () => Object.defineProperty(holder, key, descriptor);
}

/** A proxy that reports when a field is read. */
function watchedFields(original: unknown, note: () => void): unknown {
  if (typeof original !== "object" || original === null) return original;
  return new Proxy(original, {
    get(target, key) {
      note();
      return Reflect.get(target, key) as unknown;
    },
  });
}

/** The object that owns the property, often a prototype. */
function holderOf(owner: object, key: string): object | null {
  for (let at: object | null = owner; at !== null; at = Object.getPrototypeOf(at) as object | null) {
    if (Object.hasOwn(at, key)) return at;
  }
  return null;
}

/** Provides step contexts whose `now` records whether it has been read. Without `time` in the model, it is always 0. */
export class WatchedClock {
  readonly #contexts: { -readonly [Key in keyof Context]: Context[Key] }[] = [];
  #hasReadClock = false;
  #now: Time = 0;

  at(self: NodeId, now: Time = 0, choose?: Chooser): Context {
    // A step that has thrown may have left the flag set.
    [this.#now, this.#hasReadClock] = [now, false];
    const look = (): Time => {
      this.#hasReadClock = true;
      return this.#now;
    };
    const context = (this.#contexts[self] ??= {
      self,
      choose,
      get now() {
        return look();
      },
    });
    context.choose = choose;
    return context;
  }

  /** Whether `now` has been read through the latest context. */
  hasReadClock(): boolean {
    return this.#hasReadClock;
  }
}

/** The times at which a step is repeated to see whether it depends on its clock: after about a second, and after thirty years. */
const otherTimes = [milliseconds(1_000) + 1, milliseconds(1e12) + 1];

/**
 * Whether a step behaves differently at a later time.
 * @param step reruns the step at the given time.
 */
export function dependsOnTime<V extends ProtocolTypes>(
  atZero: Transition<V>,
  step: (now: number) => Transition<V>,
): boolean {
  return otherTimes.some((now) => {
    try {
      return !sameData(step(now), atZero);
    } catch {
      // The step did not throw at time 0, so throwing now is a difference.
      return true;
    }
  });
}
