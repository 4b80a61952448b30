import { AsyncLocalStorage } from "node:async_hooks";
import type { CellId } from "./protocol.ts";
import { Resources } from "./resources.ts";

/**
 * The names that cells have declared with `const` or `import`. V8 sees them as variables, so that a later
 * cell can declare them again; this class rejects assignments to them.
 */
export class Constants {
  /** Has a getter that throws for each constant. */
  readonly #guards = Object.create(null) as object;
  /** Code reads `assign.x` before it assigns to `x`. V8 compiles that away, since the guards are a prototype. */
  readonly assign = Object.create(this.#guards) as object;

  /** Called at the start of each cell with its declarations. */
  readonly declare = (names: {
    readonly constants: readonly string[];
    readonly variables: readonly string[];
  }): void => {
    for (const name of names.constants) Object.defineProperty(this.#guards, name, guard);
    for (const name of names.variables) Reflect.deleteProperty(this.#guards, name);
  };
}

const guard: PropertyDescriptor = {
  configurable: true,
  get: () => {
    throw new TypeError("Assignment to constant variable.");
  },
};

/**
 * A cell with everything that it has started, such as timers and promise callbacks. These keep running when
 * the cell ends normally; an interrupt stops them too.
 */
export class CellScope implements CellId {
  readonly id: number;
  readonly shell: number;
  /** Disposed of when the cell ends. */
  readonly resources = new Resources();
  readonly #stopped = new AbortController();
  /** The resources, and behind them the other cleanups in the order in which the code has entered them. */
  readonly #cleanups = new PendingCleanup(this, async () => this.resources.dispose());
  #isStopped = false;

  constructor({ id, shell }: CellId) {
    this.id = id;
    this.shell = shell;
  }

  get isStopped(): boolean {
    return this.#isStopped;
  }

  /** Aborted when the cell is stopped. */
  get signal(): AbortSignal {
    return this.#stopped.signal;
  }

  /**
   * Registers the copy of a `finally` block or a `using` (see language/cleanups.ts). The code disposes of the result
   * when it reaches the original. After a stop that throws, so that no cleanup runs twice.
   */
  onStop(cleanup: Cleanup): Disposable | undefined {
    return this.#isStopped ? undefined : new PendingCleanup(this, cleanup).insertBefore(this.#cleanups);
  }

  /** @returns the cleanups that the code has not reached, the innermost last. */
  stop(): Cleanup[] {
    if (this.#isStopped) return [];
    const head = this.#cleanups;
    const cleanups = this.resources.isOpen ? [head.cleanup] : [];
    for (let each = head.next; each !== head; each = each.next) cleanups.push(each.cleanup);
    this.#isStopped = true;
    this.#stopped.abort();
    return cleanups;
  }
}

/** A link in a ring. Every `try … finally` adds and removes one, and a Set would take ten times as long. */
class PendingCleanup implements Disposable {
  readonly cleanup: Cleanup;
  readonly #scope: CellScope;
  #previous: PendingCleanup = this;
  next: PendingCleanup = this;

  constructor(scope: CellScope, cleanup: Cleanup) {
    this.#scope = scope;
    this.cleanup = cleanup;
  }

  insertBefore(next: PendingCleanup): this {
    this.#previous = next.#previous;
    this.next = next;
    this.#previous.next = next.#previous = this;
    return this;
  }

  [Symbol.dispose](): void {
    if (this.#scope.isStopped) throw new Error("The cell that began this was interrupted.");
    this.#previous.next = this.next;
    this.next.#previous = this.#previous;
  }
}

export type Cleanup = () => Promise<void>;

const storage = new AsyncLocalStorage<CellScope>();
let latest = new CellScope({ id: 0, shell: 0 });

/** Runs `task` and everything that it starts as part of a cell. */
export function asCell<T>(scope: CellScope, task: () => T): T {
  latest = scope;
  return storage.run(scope, task);
}

/** Runs `task` outside of every cell, so that no interrupt stops what it starts. */
export function asNoCell<T>(task: () => T): T {
  return storage.exit(task);
}

/** The cell that the running code belongs to, if any. */
export function currentScope(): CellScope | undefined {
  return storage.getStore();
}

/** The id of the cell that the running code belongs to, or else of the latest cell. */
export function currentCell(): number {
  return (currentScope() ?? latest).id;
}

/** @throws Error outside of cells. */
export function resourcesOfCell(): Resources {
  const scope = currentScope();
  if (!scope) throw new Error("No cell is running.");
  return scope.resources;
}

/**
 * Reports when no code of a cell can run again: none of its functions is reachable, and nothing that it
 * started is pending. Its source maps and its request can then be released.
 */
export class CellLifetimes {
  /** The number of tracked objects that are still reachable, by cell id. */
  readonly #counts = new Map<number, number>();
  readonly #registry = new FinalizationRegistry<number>((cellId) => this.#release(cellId));
  readonly #onFinalized: (cellIds: readonly number[]) => void;
  /** Reported together in the next turn of the event loop. */
  #finalized: number[] = [];

  constructor(onFinalized: (cellIds: readonly number[]) => void) {
    this.#onFinalized = onFinalized;
  }

  /** Registers an object that stays reachable as long as code of the cell can run. */
  track(part: WeakKey, cellId: number): void {
    this.#counts.set(cellId, (this.#counts.get(cellId) ?? 0) + 1);
    this.#registry.register(part, cellId);
  }

  /**
   * Called as a template tag at the start of each cell's script: V8 keeps the template's strings as long as
   * the script, and the script as long as any of its functions.
   */
  readonly trackScript = (text: TemplateStringsArray): void => this.track(text, Number(text[0]));

  #release(cellId: number): void {
    const left = (this.#counts.get(cellId) ?? 0) - 1;
    if (left > 0) {
      this.#counts.set(cellId, left);
      return;
    }
    this.#counts.delete(cellId);
    if (this.#finalized.length === 0) setImmediate(() => this.#onFinalized(this.#finalized.splice(0)));
    this.#finalized.push(cellId);
  }
}
