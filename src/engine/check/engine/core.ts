import { shared, unshared } from "./compiled.ts";

// Captured at load time, because the process that grades an exercise solution deletes this global before it searches.
const { WebAssembly } = globalThis;

/** The exports of ../assembly/index.ts. Booleans are returned as 1 or 0. */
export interface CoreCalls {
  readonly state: WebAssembly.Global<"i32">;
  readonly parent: WebAssembly.Global<"i32">;
  readonly batches: WebAssembly.Global<"i32">;
  readonly currentMessage: WebAssembly.Global<"i32">;
  readonly currentActionCode: WebAssembly.Global<"i32">;
  readonly currentActionId: WebAssembly.Global<"i32">;
  bytes(): number;
  allocatePermanent(bytes: number): number;

  openTables(rules: number): void;
  openLocals(): void;
  openProtocol(forParent: number): void;
  removeDeadMessages(bits: number, cells: number, width: number): void;
  localCount(): number;
  localAt(id: number): number;
  beginLocal(messages: number): number;
  endLocal(host: number, messages: number, keepsDead: boolean): number;
  reportSuccessors(from: number, successor: number, isDequeued: boolean): number;
  takeGenerated(): number;
  takeOutside(): number;

  openSearch(batches: number, portion: number): void;
  offerFrom(state: number): void;
  beginState(length: number): number;
  endState(actionCode: number, actionId: number, step: 0): void;
  flush(): void;
  hasReached(states: number): number;
  run(until: number, states: number): number;
  takeNext(): number;
  takeNew(): number;
  takeNewOrigin(): number;
  rewindNew(): void;
  size(): number;
  parentOf(state: number): number;
  addressOf(state: number): number;
  readState(state: number): number;
  matchesState(state: number, length: number): number;
  compact(): void;
  help(): number;
  hasHelper(): number;
  stopHelper(): void;
}

/** The callbacks with which the core fetches the model (../assembly/tables.ts) and reports steps (../assembly/sink.ts). */
export type CoreImports = Readonly<Record<string, (a: number, b: number) => number | void>>;

/** The search could not allocate more WebAssembly memory. */
export class OutOfMemoryError extends Error {
  override readonly name = "OutOfMemoryError";
}

/** Posts a message to a worker thread, which passes it to {@link runHelperThread}. */
export type Post = (message: HelperMessage) => void;

/** A worker pool whose first thread may store the states of a search. The report is the same with or without it. */
export interface WorkerPool {
  /** Starts the workers and returns a `postMessage` function for each. Only the first is used. */
  readonly start: () => readonly Post[];
  /**
   * The number of states at which to start the worker. The default is 10,000, because smaller searches end before a
   * thread has started.
   */
  readonly from?: number;
  /** The maximum number of states per batch. By default, as many as fit into 64 KB. */
  readonly portion?: number;
}

/** The worker message that asks a thread to store states until none has arrived for a while. */
export interface HelperMessage {
  readonly module: WebAssembly.Module;
  readonly memory: WebAssembly.Memory;
}

/** The main function of the helper thread. Returns the number of batches that it stored. */
export function runHelperThread({ module, memory }: HelperMessage): number {
  const calls = instantiate(module, memory, () => ({}));
  try {
    // The loop is in TypeScript because a WebAssembly function that never returns is never replaced by optimised code.
    while (calls.help() === 1);
  } catch (error) {
    // The search thread gets the same error and reports it.
    if (!(error instanceof OutOfMemoryError)) throw error;
  }
  return calls.batches.value;
}

const pageSize = 2 ** 16;

/** The memory limit of a core. Addresses have 32 bits, and a growing table briefly needs extra room. */
export const maxCoreBytes = 3.25 * 2 ** 30;

/** The maximum length of a state vector, which must fit into one chunk. */
export const maxVectorLength = 15_000;

const modules = new Map<string, WebAssembly.Module>();

// The judge of an exercise removes `atob` from the realm that it shares with a solution.
const { atob } = globalThis;

function moduleOf(code: string): WebAssembly.Module {
  if (!modules.has(code))
    modules.set(code, new WebAssembly.Module(Uint8Array.from(atob(code), (byte) => byte.charCodeAt(0))));
  return modules.get(code)!;
}

function instantiate(
  module: WebAssembly.Module,
  memory: WebAssembly.Memory,
  imports: () => CoreImports,
): CoreCalls {
  // Imports are bound lazily, because the core is instantiated before the tables that implement them.
  const late = (name: string, found?: CoreImports[string]) => (a: number, b: number) =>
    (found ??= imports()[name]!)(a, b);
  const all = new Proxy({}, { get: (_, name: string) => late(name) });
  const outOfMemory = (): never => {
    throw new OutOfMemoryError("The search has run out of memory.");
  };
  const given = { env: { memory }, memory: { outOfMemory }, tables: all, successors: all, sink: all };
  return new WebAssembly.Instance(module, given).exports as unknown as CoreCalls;
}

/**
 * Allocates shared memory, or returns null if that fails. The memory has its full size from the start, because if one thread grew
 * it, the other would not notice in time.
 */
function sharedMemory(bytes: number): WebAssembly.Memory | null {
  const pages = Math.min(2 ** 16, Math.ceil((1.25 * bytes + 2 ** 27) / pageSize));
  try {
    return new WebAssembly.Memory({ initial: pages, maximum: pages, shared: true });
  } catch (error) {
    if (error instanceof RangeError) return null;
    throw error;
  }
}

/**
 * An instance of the search's inner loop in WebAssembly (../assembly), with its memory. It serves one protocol and one
 * search.
 */
export class Core {
  readonly calls: CoreCalls;
  /** The message that starts the helper thread; null if the memory is not shared. */
  readonly order: HelperMessage | null;
  /** The index in {@link cells} of the buffer through which state vectors are exchanged. */
  readonly state: number;
  imports: CoreImports = {};
  readonly #memory: WebAssembly.Memory;
  #cells: Int32Array;

  /** @param sharedBytes the memory limit of a two-threaded search. Omit it for a single thread. */
  constructor(sharedBytes?: number) {
    if (typeof WebAssembly !== "object")
      throw new Error(
        "The model checker needs WebAssembly: allow it in your browser, or start Node without --jitless.",
      );
    const memory = sharedBytes === undefined ? null : sharedMemory(sharedBytes);
    const module = moduleOf(memory === null ? unshared : shared);
    this.#memory = memory ?? new WebAssembly.Memory({ initial: 8, maximum: 2 ** 16 });
    this.#cells = new Int32Array(this.#memory.buffer);
    this.order = memory && { module, memory };
    this.calls = instantiate(module, this.#memory, () => this.imports);
    this.state = this.calls.state.value >>> 2;
  }

  /** The memory as 32-bit integers, so that address `a` is at index `a >>> 2`. Any call into the core invalidates it. */
  get cells(): Int32Array {
    // Growing the memory detaches the array, which then has length 0.
    return this.#cells.length === 0 ? (this.#cells = new Int32Array(this.#memory.buffer)) : this.#cells;
  }

  /** Copies numbers into permanently allocated memory of the core and returns their address. */
  allocatePermanent(numbers: ArrayLike<number>): number {
    const address = this.calls.allocatePermanent(4 * numbers.length);
    this.write(numbers, numbers.length, address >>> 2);
    return address;
  }

  write(numbers: ArrayLike<number>, length: number, at: number): void {
    const { cells } = this;
    for (let index = 0; index < length; index++) cells[at + index] = numbers[index]!;
  }

  read(at: number, length: number, into: Int32Array): Int32Array {
    const { cells } = this;
    for (let index = 0; index < length; index++) into[index] = cells[at + index]!;
    return into;
  }
}
