/**
 * Browser shims for the parts of `node:path`, `url`, `timers/promises`, `async_hooks` and `module` that the kernel
 * uses.
 */
import { originalPositionFor, TraceMap, type EncodedSourceMap } from "@jridgewell/trace-mapping";

/** The path functions return their input: the kernel only needs them for modules on disk, and the browser has none. */
export const relative = (_: string, path: string): string => path;
export const fileURLToPath = (url: string): string => url;

export const setTimeout = async (ms: number): Promise<void> =>
  new Promise((resolve) => {
    globalThis.setTimeout(resolve, ms);
  });

export const setImmediate = async (): Promise<void> => setTimeout(0);

/**
 * A minimal `AsyncLocalStorage` that just remembers the latest store. That suffices because cells run one at a time, so
 * the code after an `await` belongs to the current cell.
 */
export class AsyncLocalStorage<T> {
  #store: T | undefined;

  run<R>(store: T, task: () => R): R {
    this.#store = store;
    return task();
  }

  exit<R>(task: () => R): R {
    return task();
  }

  getStore(): T | undefined {
    return this.#store;
  }
}

/** Returns a `require` that always throws, since its callers load modules that only work in Node. */
export function createRequire(): (name: string) => never {
  return (name) => {
    throw new Error(
      `This needs ${name}, which is not available in the browser. Run the lab locally with: npx paxoslab`,
    );
  };
}

interface Entry {
  readonly generatedLine: number;
  readonly originalLine: number;
  readonly originalColumn: number;
}

/** A shim for Node's `SourceMap`. Lines are zero-based. */
export class SourceMap {
  readonly #map: TraceMap;

  constructor(map: EncodedSourceMap) {
    this.#map = new TraceMap(map);
  }

  findEntry(line: number, column: number): Entry | object {
    const found = originalPositionFor(this.#map, { line: line + 1, column });
    if (found.line === null) return {};
    return { generatedLine: line, originalLine: found.line - 1, originalColumn: found.column };
  }
}
