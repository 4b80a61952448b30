import { once } from "node:events";
import { extname } from "node:path";
import { Worker } from "node:worker_threads";
import {
  type RunResult,
  type Sweep,
  type Outcome,
  keyOf,
  type Plan,
  type PlannedRun,
  sweepOf,
} from "../../sweeps/index.ts";
import { Cache, fingerprintCode } from "./cache.ts";

export interface SweepTask {
  readonly plan: Plan;
  /** The module that {@link load} loaded the experiment from. */
  readonly file: string;
  /** The number of threads. */
  readonly jobs: number;
  /** The folder of the cache; null for no cache. */
  readonly cacheFolder: string | null;
  /** Results that are already known, whose runs are skipped. */
  readonly earlier?: readonly RunResult[];
  readonly onProgress?: (progress: Progress) => void;
  /** Starts no further run, and waits for those that have started. */
  readonly stop?: AbortSignal;
  /** Ends the sweep without waiting for its runs. */
  readonly kill?: AbortSignal;
}

export interface Progress {
  readonly total: number;
  /** Runs whose result came from the cache. */
  readonly known: number;
  readonly computed: number;
}

export interface SweepResult extends Progress {
  readonly sweep: Sweep;
  /** Whether runs are missing because the sweep was stopped. */
  readonly wasInterrupted: boolean;
  /** A sentence that says whether the requested precision was reached. */
  readonly note?: string;
}

/** Executes the runs of a sweep on several threads. The result does not depend on the number of threads. */
export async function runSweep(task: SweepTask): Promise<SweepResult> {
  const { plan, file, cacheFolder } = task;
  const code = fingerprintCode(file);
  const cache = cacheFolder === null ? null : new Cache(cacheFolder, plan.experiment.name, code);
  const earlier = new Map(task.earlier?.map((run) => [keyOf(run), run]));
  const find = (run: PlannedRun): RunResult | null => earlier.get(keyOf(run)) ?? cache?.find(run) ?? null;
  const results = plan.runs.flatMap((run) => find(run) ?? []);
  const todo = plan.runs.filter((run) => find(run) === null);
  // A damaged cache file matters only if runs have to be computed again, so there is no warning otherwise.
  if (todo.length > 0)
    for (const warning of cache?.warnings ?? []) process.stderr.write(`paxoslab: ${warning}\n`);
  const known = results.length;
  const progress = (): Progress => ({ total: plan.runs.length, known, computed: results.length - known });
  try {
    task.onProgress?.(progress());
    await runOnThreads(todo, task, (result) => {
      cache?.keep(result);
      results.push(result);
      task.onProgress?.(progress());
    });
  } finally {
    cache?.close();
  }
  const sweep = sweepOf(plan, results, code);
  return { ...progress(), sweep, wasInterrupted: task.stop?.aborted === true && sweep.missing > 0 };
}

/** Executes the runs on a pool of threads, each of which takes the next run as soon as it is free. */
async function runOnThreads(
  runs: readonly PlannedRun[],
  { file, jobs, stop, kill }: SweepTask,
  onResult: (result: RunResult) => void,
): Promise<void> {
  const isStopped = (): boolean => stop?.aborted === true || kill?.aborted === true;
  const left = runs.values();
  const work = async (): Promise<void> => {
    let thread = new Thread(file);
    const end = (): void => void thread.end();
    kill?.addEventListener("abort", end);
    try {
      for (const run of left) {
        if (isStopped()) return;
        if (!thread.isAlive) thread = new Thread(file);
        const outcome = await thread.measure(run);
        if (kill?.aborted === true) return;
        onResult({ ...run, ...outcome });
      }
    } finally {
      kill?.removeEventListener("abort", end);
      await thread.end();
    }
  };
  await Promise.all(Array.from({ length: Math.min(jobs, runs.length) }, work));
}

/** A worker thread that executes runs. */
class Thread {
  isAlive = true;
  readonly #worker: Worker;
  #outcome = Promise.withResolvers<Outcome>();
  #exitReason = "it exited by itself";

  constructor(file: string) {
    this.#worker = new Worker(new URL(`./worker${extname(import.meta.url)}`, import.meta.url), {
      workerData: { file },
      // Keeps the output of an experiment out of the results on stdout.
      stdout: true,
    });
    this.#worker.stdout.pipe(process.stderr, { end: false });
    this.#worker.on("message", (outcome: Outcome) => this.#outcome.resolve(outcome));
    this.#worker.on("error", (error: Error) => (this.#exitReason = error.message));
    this.#worker.on("exit", () => {
      this.isAlive = false;
      this.#outcome.resolve({ error: `The worker thread died during this run: ${this.#exitReason}.` });
    });
  }

  async measure(run: PlannedRun): Promise<Outcome> {
    this.#outcome = Promise.withResolvers<Outcome>();
    this.#worker.postMessage(run);
    return this.#outcome.promise;
  }

  async end(): Promise<void> {
    if (!this.isAlive) return;
    const exit = once(this.#worker, "exit");
    void this.#worker.terminate();
    await exit;
  }
}
