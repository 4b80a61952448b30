import type { ChildProcess } from "node:child_process";
import type { Socket } from "node:net";
import {
  checkFile,
  prepareChecker,
  type Checked,
  type CheckOptions,
  type PreparedChecker,
} from "./check-exercise.ts";

/** How long an idle judge's process is kept. */
const timeoutMs = 10 * 60_000;
/** The next process starts this long after a verdict, so that it does not delay the verdict's display. */
const pauseMs = 200;

/** Judges each solution in a fresh process, which is started in advance to hide its startup time. */
export class ReadyChecker {
  #ready: { readonly slug: string; readonly checker: PreparedChecker } | null = null;
  #pause: NodeJS.Timeout | undefined;
  #idleLimit: NodeJS.Timeout | undefined;

  /** Starts a judge's process for this exercise, unless one is already waiting. It does not keep this process alive. */
  prepare(slug: string): void {
    if (this.#ready?.slug !== slug || !this.#ready.checker.child.connected) {
      this.close();
      this.#ready = { slug, checker: prepareChecker(slug) };
      for (const handle of handlesOf(this.#ready.checker.child)) handle?.unref();
    }
    clearTimeout(this.#pause);
    clearTimeout(this.#idleLimit);
    this.#idleLimit = setTimeout(() => this.close(), timeoutMs).unref();
  }

  /** Like {@link checkFile}. Unless the check is aborted, it then prepares for the next one. */
  async check(slug: string, file: string, options: CheckOptions = {}): Promise<Checked> {
    clearTimeout(this.#pause);
    const checker = this.#take(slug);
    const checked = await checkFile(slug, file, { ...(checker && { checker }), ...options });
    if (options.signal?.aborted === true) return checked;
    clearTimeout(this.#pause);
    this.#pause = setTimeout(() => this.prepare(slug), pauseMs).unref();
    return checked;
  }

  close(): void {
    clearTimeout(this.#pause);
    clearTimeout(this.#idleLimit);
    this.#ready?.checker.child.kill("SIGKILL");
    this.#ready = null;
  }

  #take(slug: string): PreparedChecker | null {
    if (this.#ready?.slug !== slug) return null;
    const { checker } = this.#ready;
    this.#ready = null;
    clearTimeout(this.#idleLimit);
    for (const handle of handlesOf(checker.child)) handle?.ref();
    return checker;
  }
}

const handlesOf = (child: ChildProcess) => [
  child,
  child.channel,
  ...(child.stdio as readonly unknown[] as readonly (Socket | null)[]),
];
