import assert from "node:assert/strict";
import { spawnSync } from "node:child_process";
import { on } from "node:events";
import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { pathToFileURL } from "node:url";
import { Worker } from "node:worker_threads";
import { mutantsOf } from "../../judge/mutation/mutants.ts";
import { sourceOf } from "../../support/source-of.ts";
import { codeOf, importsOf, type Listing } from "./listing.ts";

export interface Finding {
  readonly verdict: "passed" | "violated" | "inconclusive" | "error" | "fault";
  readonly detail: string;
}

export interface Options {
  readonly seed?: number;
  /** Skips the stages of the other kind. */
  readonly only?: "exhaustive" | "random";
}

const root = join(import.meta.dirname, "../../..");
const workerUrl = new URL("worker.ts", import.meta.url);

/** Runs a lesson's own check on variants of its protocol. It uses a thread, in case a mutant hangs the check. */
export class LessonChecker {
  /** The protocol as the lesson lists it. */
  readonly code: string;
  readonly #listing: Listing;
  readonly #folder = mkdtempSync(join(tmpdir(), "paxoslab-listing-"));
  #worker: Worker | undefined;
  #count = 0;

  constructor(listing: Listing) {
    this.#listing = listing;
    this.code = codeOf(listing.lesson, listing.protocol);
  }

  async check(code: string, options: Options = {}): Promise<Finding> {
    const { lesson, protocol, check } = this.#listing;
    const imports = importsOf(lesson, [...protocol, ...check], (from, name) =>
      name === "verifyInStages" || name.endsWith("Harness")
        ? workerUrl.href
        : pathToFileURL(sourceOf(from)).href,
    ).replace(/^import \{ show as show .*/m, "");
    const file = join(this.#folder, `variant-${this.#count++}.mts`);
    writeFileSync(file, [imports, "const show = () => {};", code, codeOf(lesson, check)].join("\n"));
    const worker = (this.#worker ??= new Worker(workerUrl));
    worker.postMessage({ url: pathToFileURL(file).href, ...options });
    try {
      const silence = new AbortController();
      const watchdog = setTimeout(() => silence.abort(), 60_000).unref();
      for await (const [message] of on(worker, "message", { signal: silence.signal })) {
        if (message !== "alive") return message as Finding;
        watchdog.refresh();
      }
      throw new Error("The thread has ended.");
    } catch (error) {
      this.#worker = undefined;
      // An endless step may still exhaust its memory while the thread ends.
      await worker.on("error", () => undefined).terminate();
      // The learner would have seen no verdict, so this mutant has not been caught.
      return { verdict: "fault", detail: `out of time or memory: ${String(error)}` };
    }
  }

  /** The mutants without a type error. The editor already reports the others. */
  mutants() {
    const { lesson, protocol, except = [] } = this.#listing;
    const mutants = mutantsOf(this.code).filter(({ id }) => !except.includes(id.split(":")[0]!));
    const imports = importsOf(lesson, protocol, sourceOf);
    const files = [this.code, ...mutants.map(({ text }) => text)].map((text, index) => {
      writeFileSync(join(this.#folder, `mutant-${index}.mts`), `${imports}\n${text}`);
      return `mutant-${index}.mts`;
    });
    const compilerOptions = {
      strict: true,
      noUncheckedIndexedAccess: true,
      noEmit: true,
      module: "nodenext",
      target: "esnext",
      allowImportingTsExtensions: true,
      skipLibCheck: true,
    };
    writeFileSync(join(this.#folder, "tsconfig.json"), JSON.stringify({ compilerOptions, files }));
    const tsc = join(root, "node_modules/typescript/bin/tsc");
    const { stdout } = spawnSync(process.execPath, [tsc], {
      cwd: this.#folder,
      encoding: "utf8",
      maxBuffer: 2 ** 28,
    });
    assert(stdout.includes("error TS2") && !stdout.includes("mutant-0.mts"), stdout.slice(0, 1000));
    return mutants.filter((_, index) => !stdout.includes(`mutant-${index + 1}.mts(`));
  }

  async close() {
    await this.#worker?.terminate();
    rmSync(this.#folder, { recursive: true });
  }
}
