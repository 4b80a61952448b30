import type { Language } from "../../../host/kernel.ts";
import type { TypeReply, TypeRequest } from "./cell-files.ts";
import type { PageWorker } from "../start-worker.ts";

/** A client for the in-browser TypeScript compiler, which runs in a worker that starts on the first request. */
export class BrowserTypes {
  readonly #start: () => PageWorker;
  readonly #pending = new Map<number, (answer: unknown) => void>();
  readonly #whenNotComputing: () => Promise<void>;
  #worker: PageWorker | null = null;
  #isAllowed = false;
  #ids = 0;

  /**
   * @param allowed until this resolves, all requests return null, so that the first cell gets the bandwidth.
   * @param whenNotComputing awaited before starting the compiler, which occupies a core for several seconds.
   */
  constructor(start: () => PageWorker, allowed: Promise<void>, whenNotComputing: () => Promise<void>) {
    this.#start = start;
    this.#whenNotComputing = whenNotComputing;
    void allowed.then(() => (this.#isAllowed = true));
  }

  /** @param earlier returns the sources of the cells whose declarations are in scope. */
  language(earlier: () => readonly string[] = () => []): Language {
    const ask = async <T>(about: keyof Language, code: string, cursor = 0): Promise<T | null> =>
      this.#send({ about, code, cursor, earlier: earlier() }) as Promise<T | null>;
    return {
      complete: async (code, cursor) => ask("complete", code, cursor),
      inspect: async (code, cursor) => ask("inspect", code, cursor),
      problems: async (code) => ask("problems", code),
    };
  }

  async #send(request: Omit<TypeRequest, "id">): Promise<unknown> {
    if (!this.#isAllowed) return null;
    if (!this.#worker) await this.#whenNotComputing();
    const worker = (this.#worker ??= this.#startWorker());
    const id = ++this.#ids;
    return new Promise((resolve) => {
      this.#pending.set(id, resolve);
      worker.postMessage({ ...request, id } satisfies TypeRequest);
    });
  }

  #startWorker(): PageWorker {
    const worker = this.#start();
    worker.onmessage = ({ data: { id, answer } }: MessageEvent<TypeReply>) => {
      this.#pending.get(id)?.(answer);
      this.#pending.delete(id);
    };
    // Editing works without the compiler, and the next request starts a new worker.
    worker.onerror = () => {
      worker.terminate();
      this.#worker = null;
      for (const resolve of this.#pending.values()) resolve(null);
      this.#pending.clear();
    };
    return worker;
  }
}
