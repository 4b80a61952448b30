// Deals with what an interrupted cell leaves behind: its timers, its async functions and its pending cleanups.
import { Session } from "node:inspector";
import { syncBuiltinESMExports } from "node:module";
import timers from "node:timers";
import timersPromises from "node:timers/promises";
import { getCallSites, inspect, promisify } from "node:util";
import { promiseHooks } from "node:v8";
import { currentScope, type CellScope, type Cleanup } from "./current-cell.ts";
import { reportError } from "./kernel-link.ts";
import type { Outcome } from "./protocol.ts";
import { isKernelCode } from "../modules/own-code.ts";

// Simpler than the overloaded types of Node's functions.
type Callback = (...args: readonly unknown[]) => unknown;
type Scheduler = (callback: Callback, ...args: readonly unknown[]) => unknown;

export interface TimerOptions {
  /** Whether a termination of the cell is pending, in which case its callbacks must not run. */
  readonly isStopping: (scope: CellScope) => boolean;
  /**
   * Called with the cell's scope before each callback, and with undefined afterwards unless the callback was
   * terminated.
   */
  readonly onCallback: (scope: CellScope | undefined) => void;
}

/**
 * Wraps the timer functions so that callbacks belong to the cell that scheduled them, and are skipped once that cell has
 * been interrupted. The cell's promises from node:timers/promises never settle after an interrupt.
 */
export function installTimers({ isStopping, onCallback }: TimerOptions): void {
  /** @param shouldSkip whether callbacks of the cell must be skipped. */
  const wrap =
    (schedule: Scheduler, shouldSkip: (scope: CellScope) => boolean): Scheduler =>
    (callback, ...args) => {
      const scope = currentScope();
      // Leave it to Node to reject a callback that is not a function.
      if (!scope || typeof callback !== "function") return schedule(callback, ...args);
      const scoped = function (this: unknown, ...callbackArgs: readonly unknown[]): void {
        if (shouldSkip(scope)) {
          clearInterval(this as NodeJS.Timeout);
          return;
        }
        onCallback(scope);
        Reflect.apply(callback, this, callbackArgs);
        onCallback(undefined);
      };
      return schedule(scoped, ...args);
    };
  const isCancelled = (scope: CellScope): boolean => scope.isStopped || isStopping(scope);
  for (const name of ["setTimeout", "setInterval", "setImmediate"] as const) {
    const wrapped = wrap(timers[name] as Scheduler, isCancelled);
    Object.defineProperty(wrapped, "name", { value: name });
    Object.defineProperty(wrapped, promisify.custom, {
      get: () => Reflect.get(timersPromises, name) as unknown,
    });
    Reflect.set(timers, name, wrapped);
    Reflect.set(globalThis, name, wrapped);
  }
  // Libraries use ticks and microtasks for work that is shared between cells, so these are only skipped while a
  // termination is pending.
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

/** The promise hook is removed after this many milliseconds without a promise from an interrupted cell. */
const idleTimeoutMs = 10_000;

/** How many stack frames to search for code of a cell. */
const maxFrames = 50;

/**
 * Stops the async functions of interrupted cells, by having V8 terminate each one when it next creates a promise, as
 * every `await` does. Only code in cells and local modules is terminated, since libraries may share resources such as
 * connections between cells.
 */
export class AsyncTerminator {
  readonly #session = new Session();
  #stopWatching: (() => void) | undefined;
  #timer: NodeJS.Timeout | undefined;

  constructor() {
    this.#session.connect();
  }

  /** Installs the promise hook, which removes itself once interrupted cells stop creating promises. */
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
    // Spin until the termination takes effect. V8 checks for it in every iteration of a loop.
    for (;;);
  }
}

/** The scripts of cells have an empty name in call sites, and local modules have a file URL. */
function isUserScript(scriptName: string): boolean {
  return scriptName === "" || (scriptName.startsWith("file:") && !isLibrary(scriptName));
}

function isLibrary(scriptName: string): boolean {
  return scriptName.includes("/node_modules/") || isKernelCode(scriptName);
}

/** Runs and removes the cleanups, last first. If one is interrupted, the rest stay in the list. */
export async function cleanUp(cleanups: Cleanup[]): Promise<Outcome> {
  // Yield first, so that a termination cannot hit the code that is still handling the kernel's message.
  await nextTurn();
  while (cleanups.length > 0 && currentScope()?.isStopped !== true) {
    // A cleanup may wake up interrupted code, and terminating that code drops all pending microtasks, which would include
    // our own continuation after an `await`. We therefore wait one turn of the event loop, and await the cleanup only if
    // it is still pending.
    const running = cleanups.pop()?.();
    running?.catch((error: unknown) => reportError("A cleanup in the interrupted cell failed.", error));
    await nextTurn();
    if (inspect(running, { depth: 0 }).includes("<pending>")) await Promise.allSettled([running]);
  }
  return { kind: "ok", expressions: {} };
}

/**
 * Resolves in the next turn of the event loop. Unlike our wrapper of node:timers/promises, it queues no microtask until
 * the timer fires, so there is none for a termination to drop.
 */
const nextTurn = (): Promise<void> => new Promise((resolve) => setImmediate(resolve));
