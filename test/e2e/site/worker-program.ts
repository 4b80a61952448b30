import { execFileSync } from "node:child_process";
import { mkdtempSync, readdirSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { pathToFileURL } from "node:url";
import { Worker } from "node:worker_threads";
import { program } from "../program.ts";

/** The site's own program for workers, in a thread of Node. */
export class WorkerProgram<Said extends { readonly kind?: string }> {
  /** VerdictSummary what the program says. */
  onMessage: (message: Said) => void = () => undefined;
  /** VerdictSummary what ends the program. Without this, a test would wait for its answer until its time is over. */
  fail = (error: Error): void => {
    throw error;
  };
  readonly #start: () => Worker;
  #thread: Worker;

  /** @param part what the worker is for: `cells`, `knobs` or `judge`. */
  constructor(part: string) {
    const folder = mkdtempSync(join(tmpdir(), "paxoslab-site-"));
    process.once("exit", () => rmSync(folder, { recursive: true, force: true }));
    execFileSync(process.execPath, [program, "site", "--out", folder], { stdio: "pipe" });
    const assets = join(folder, "assets");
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
