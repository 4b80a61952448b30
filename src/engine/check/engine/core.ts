import { shared, unshared } from "./compiled.ts";

// Kept while it is there: a process that judges a solution removes it from the globals, and then searches.
const { WebAssembly } = globalThis;

/** The functions of ../assembly/index.ts. Where the core means true or false, it returns 1 or 0. */
export interface CoreCalls {
  readonly state: WebAssembly.Global<"i32">;
  readonly parent: WebAssembly.Global<"i32">;
  readonly batches: WebAssembly.Global<"i32">;
  readonly asking: WebAssembly.Global<"i32">;
  readonly currentHow: WebAssembly.Global<"i32">;
  readonly currentWhat: WebAssembly.Global<"i32">;
  bytes(): number;
  keep(bytes: number): number;

  openTables(rules: number): void;
  openLocals(): void;
  openProtocol(forParent: number): void;
  leaveOutDead(bits: number, cells: number, width: number): void;
  localCount(): number;
  localAt(id: number): number;
  beginLocal(messages: number): number;
  endLocal(host: number, messages: number, keepsDead: boolean): number;
  tellSteps(from: number, successor: number, isInTurn: boolean): number;
  takeGenerated(): number;
  takeOutside(): number;

  openSearch(batches: number, portion: number): void;
  offerFrom(state: number): void;
  beginState(length: number): number;
  endState(how: number, what: number, step: 0): void;
  settle(): void;
  hasReached(states: number): number;
  run(until: number, states: number): number;
  takeNext(): number;
  takeNew(): number;
  takeNewOrigin(): number;
  rewindNew(): void;
  size(): number;
  parentOf(state: number): number;
  placeOf(state: number): number;
  readState(state: number): number;
  recognises(state: number, length: number): number;
  compact(): void;
  help(): number;
  helped(): number;
  dismiss(): void;
}

/** What the core asks about a protocol, and tells of its steps: see ../assembly/tables.ts and ../assembly/sink.ts. */
export type CoreImports = Readonly<Record<string, (a: number, b: number) => number | void>>;

/** The machine, or WebAssembly, gives a search no more memory. */
export class OutOfMemoryError extends Error {
  override readonly name = "OutOfMemoryError";
}

/** Sends a message to another thread, which gives it to {@link helpSearch}. */
export type Post = (message: Order) => void;

/** Another thread that may store the states of a search. With it or without it, the report is the same. */
export interface Help {
  /** Starts threads, and returns how to send a message to each. Only the first gets work. */
  readonly start: () => readonly Post[];
  /** Called when the search has so many states: by default 10,000, because a small search ends before a thread has started. */
  readonly from?: number;
  /** How many states the thread gets at once; by default as many as fit into 64 KB. */
  readonly portion?: number;
}

/** Asks a thread to store states, until none has come for a while. */
export interface Order {
  readonly module: WebAssembly.Module;
  readonly memory: WebAssembly.Memory;
}

/** @deprecated Use {@link Order}. */
export type Contract = Order;

/** The work of the second thread. Returns how many batches of states it has stored. */
export function helpSearch({ module, memory }: Order): number {
  const calls = instantiate(module, memory, () => ({}));
  try {
    // In many calls: a function that never returns keeps the code of the quick compiler.
    while (calls.help() === 1);
  } catch (error) {
    // The searching thread finds this out too, and reports it.
    if (!(error instanceof OutOfMemoryError)) throw error;
  }
  return calls.batches.value;
}

const pageSize = 2 ** 16;

/** The most bytes that a core may use. Its addresses have 32 bits, and a table that grows needs room for a moment. */
export const mostCoreBytes = 3.25 * 2 ** 30;

/** The most numbers of a state: they must fit into a chunk. */
export const longestVector = 15_000;

const modules = new Map<string, WebAssembly.Module>();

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
  // The core is made before the tables that answer it.
  const late = (name: string, found?: CoreImports[string]) => (a: number, b: number) =>
    (found ??= imports()[name]!)(a, b);
  const all = new Proxy({}, { get: (_, name: string) => late(name) });
  const outOfMemory = (): never => {
    throw new OutOfMemoryError("The search has run out of memory.");
  };
  const given = { env: { memory }, memory: { outOfMemory }, tables: all, successors: all, sink: all };
  return new WebAssembly.Instance(module, given).exports as unknown as CoreCalls;
}

/** Null if the machine does not give so much. It has its full size at once: one thread would learn too late that the other has grown it. */
function sharedMemory(bytes: number): WebAssembly.Memory | null {
  const pages = Math.min(2 ** 16, Math.ceil((1.25 * bytes + 2 ** 27) / pageSize));
  try {
    return new WebAssembly.Memory({ initial: pages, maximum: pages, shared: true });
  } catch (error) {
    if (error instanceof RangeError) return null;
    throw error;
  }
}

/** The inner loop of a search in WebAssembly (../assembly), with its memory. It holds one protocol and one search. */
export class Core {
  readonly calls: CoreCalls;
  /** What a second thread needs; null if the memory cannot be shared. */
  readonly order: Order | null;
  /** Where the core takes and gives the numbers of one state, in {@link cells}. */
  readonly state: number;
  imports: CoreImports = {};
  readonly #memory: WebAssembly.Memory;
  #cells: Int32Array;

  /** @param sharedBytes how much a search with two threads may use; by default it has one thread. */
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

  /** The memory as numbers: address `a` is cell `a >>> 2`. Invalid after the next call of the core. */
  get cells(): Int32Array {
    // The array loses its length when the memory grows.
    return this.#cells.length === 0 ? (this.#cells = new Int32Array(this.#memory.buffer)) : this.#cells;
  }

  /** Copies numbers into the core for good, and returns their address. */
  keep(numbers: ArrayLike<number>): number {
    const address = this.calls.keep(4 * numbers.length);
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
