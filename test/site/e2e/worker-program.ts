import { readdirSync } from "node:fs";
import { join } from "node:path";
import { pathToFileURL } from "node:url";
import { Worker } from "node:worker_threads";
import { courseSite } from "./site-visit.ts";

/** The site's own program for workers, in a thread of Node. */
export class WorkerProgram<Said extends { readonly kind?: string }> {
  /** Receives the program's messages. */
  onMessage: (message: Said) => void = () => undefined;
  /** Receives the error that ends the program. Without it, a test would wait for an answer until its timeout. */
  fail = (error: Error): void => {
    throw error;
  };
  readonly #start: () => Worker;
  #thread: Worker;

  /** @param part what the worker is for: `cells`, `knobs` or `judge`. */
  constructor(part: string) {
    const assets = join(courseSite(), "assets");
    const name = readdirSync(assets).find((file) => /^worker-.*\.js$/.test(file))!;
    const script = pathToFileURL(join(assets, name)).href;
    this.#start = () => {
      const thread = new Worker(new URL("worker-scope.ts", import.meta.url), {
        workerData: { part, script },
      });
      thread.on("message", (message: Said) => this.onMessage(message));
      thread.on("error", (error: Error) => this.fail(error));
      thread.unref();
      return thread;
    };
    this.#thread = this.#start();
  }

  /** Ends the thread and starts another, as the page does for each solution. */
  restart(): void {
    void this.#thread.terminate();
    this.#thread = this.#start();
  }

  post(message: object): void {
    this.#thread.postMessage(message);
  }
}
