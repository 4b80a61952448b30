// Ends what a stopped cell has left behind: its timers, its asynchronous functions and its cleanups.
import { Session } from "node:inspector";
import { syncBuiltinESMExports } from "node:module";
import timers from "node:timers";
import timersPromises from "node:timers/promises";
import { getCallSites, inspect, promisify } from "node:util";
import { promiseHooks } from "node:v8";
import { currentScope, type CellScope, type Cleanup } from "./current-cell.ts";
import { reportError } from "./kernel-link.ts";
import type { Outcome } from "./protocol.ts";

// Simpler than the overloaded types of Node's functions.
type Callback = (...args: readonly unknown[]) => unknown;
type Scheduler = (callback: Callback, ...args: readonly unknown[]) => unknown;

export interface TimerOptions {
  /** Whether a termination of the cell is pending; its code must then not start anything else. */
  readonly isStopping: (scope: CellScope) => boolean;
  /** Called with the cell before each callback, and with undefined after it unless it was terminated. */
  readonly onCallback: (scope: CellScope | undefined) => void;
}

/**
 * Makes the callbacks that a cell schedules part of that cell, so that they do nothing after the cell was
 * stopped. A promise of node:timers/promises then never settles.
 */
export function installTimers({ isStopping, onCallback }: TimerOptions): void {
  /** @param isDead whether callbacks of the cell must be skipped. */
  const wrap =
    (schedule: Scheduler, isDead: (scope: CellScope) => boolean): Scheduler =>
    (callback, ...args) => {
      const scope = currentScope();
      // Node reports a callback that is not a function.
      if (!scope || typeof callback !== "function") return schedule(callback, ...args);
      const ofCell = function (this: unknown, ...given: readonly unknown[]): void {
        if (isDead(scope)) {
          clearInterval(this as NodeJS.Timeout);
          return;
        }
        onCallback(scope);
        Reflect.apply(callback, this, given);
        onCallback(undefined);
      };
      return schedule(ofCell, ...args);
    };
  const isOver = (scope: CellScope): boolean => scope.isStopped || isStopping(scope);
  for (const name of ["setTimeout", "setInterval", "setImmediate"] as const) {
    const wrapped = wrap(timers[name] as Scheduler, isOver);
    Object.defineProperty(wrapped, "name", { value: name });
    Object.defineProperty(wrapped, promisify.custom, {
      get: () => Reflect.get(timersPromises, name) as unknown,
    });
    Reflect.set(timers, name, wrapped);
    Reflect.set(globalThis, name, wrapped);
  }
  // Libraries share work between cells in ticks and microtasks, so these run unless a termination is
  // pending.
  Reflect.set(process, "nextTick", wrap(Reflect.get(process, "nextTick") as Scheduler, isStopping));
  Reflect.set(globalThis, "queueMicrotask", wrap(queueMicrotask, isStopping));
  installPromises();
  syncBuiltinESMExports();
}

function installPromises(): void {
  const { setTimeout, setImmediate, setInterval, scheduler } = timersPromises;
  timersPromises.setTimeout = async (delay, value, options) =>
    unlessStopped(setTimeout(delay, value, options));
  timersPromises.setImmediate = async (value, options) => unlessStopped(setImmediate(value, options));
  scheduler.wait = async (delay, options) => unlessStopped(setTimeout(delay, undefined, options));
  timersPromises.setInterval = async function* (delay, value, options): AsyncGenerator<never, undefined> {
    for await (const tick of setInterval(delay, value, options)) {
      // Leaving this loop ends the interval.
      if (currentScope()?.isStopped === true) break;
      yield tick as never;
    }
    if (currentScope()?.isStopped === true) await never;
    return undefined;
  };
}

const never = new Promise<never>(() => undefined);

async function unlessStopped<T>(timer: Promise<T>): Promise<T> {
  try {
    return await timer;
  } finally {
    if (currentScope()?.isStopped === true) await never;
  }
}

/** Stops watching after this time without a promise from a stopped cell, in milliseconds. */
const idleTimeoutMs = 10_000;

/** How many stack frames to search for code of a cell. */
const maxFrames = 50;

/**
 * Ends the asynchronous functions of stopped cells: V8 terminates each one when it next creates a promise,
 * as every `await` does. Only code of cells and local modules is terminated, since libraries may share
 * resources, such as connections, between cells.
 */
export class AsyncTerminator {
  readonly #session = new Session();
  #stopWatching: (() => void) | undefined;
  #timer: NodeJS.Timeout | undefined;

  constructor() {
    this.#session.connect();
  }

  /** Starts watching; stops when no stopped cell creates promises any more. */
  watch(): void {
    const stopWatching = (this.#stopWatching ??= promiseHooks.onInit(() => this.#onPromise()) as () => void);
    clearTimeout(this.#timer);
    this.#timer = setTimeout(() => {
      stopWatching();
      this.#stopWatching = undefined;
    }, idleTimeoutMs);
    this.#timer.unref();
  }

  #onPromise(): void {
    if (currentScope()?.isStopped !== true) return;
    this.#timer?.refresh();
    if (!getCallSites(maxFrames).some(({ scriptName }) => isUserScript(scriptName))) return;
    this.#session.post("Runtime.terminateExecution");
    // V8 checks for terminations in each iteration of a loop.
    for (;;);
  }
}

/** Scripts of cells have no name here; local modules have a file URL. */
function isUserScript(scriptName: string): boolean {
  return scriptName === "" || (scriptName.startsWith("file:") && !isLibrary(scriptName));
}

function isLibrary(scriptName: string): boolean {
  return scriptName.includes("/node_modules/") || scriptName.startsWith(kernelFolder);
}

/** The whole layer, because the kernel also uses `notebook/files`. */
const kernelFolder = new URL("../../", import.meta.url).href;

/** Runs and removes the cleanups, the last one first. If one is stopped, the others stay in the list. */
export async function cleanUp(cleanups: Cleanup[]): Promise<Outcome> {
  // A termination must not hit the code that has read the kernel's message.
  await nextTurn();
  while (cleanups.length > 0 && currentScope()?.isStopped !== true) {
    // A cleanup may wake stopped code, whose termination drops all pending microtasks. So this looks at its state.
    const running = cleanups.pop()?.();
    running?.catch((error: unknown) => reportError("A cleanup of the stopped cell failed.", error));
    await nextTurn();
    if (inspect(running, { depth: 0 }).includes("<pending>")) await Promise.allSettled([running]);
  }
  return { kind: "ok", expressions: {} };
}

/** Needs no microtask until its time has come, unlike the function of node:timers/promises here. */
const nextTurn = (): Promise<void> => new Promise((resolve) => setImmediate(resolve));
