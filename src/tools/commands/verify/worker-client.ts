// Runs a verification task in a worker thread (./thread.ts), and watches its steps through a `StepRecord`. The protocol's code
// runs only in the worker, so that a step that never returns can be terminated.
import { extname } from "node:path";
import { Worker } from "node:worker_threads";
import type { Recording, VerifyOptions, WalkPlan } from "../../verify/index.ts";
import { stepLimits, type Post, type WalkReport } from "../../../engine/check/index.ts";
import type { Script, ProtocolTypes } from "../../../protocols/core/index.ts";
import { overrunText, pollIntervalMs, StepRecord, type Overrun } from "../../step-guard/index.ts";
import { CliError } from "../../../platform/command/index.ts";
import { verifyExitCode } from "../exit-codes.ts";

export interface Task<Kind extends Method["kind"] = Method["kind"]> {
  readonly subject: Recording["subject"];
  readonly method: Method & { readonly kind: Kind };
  /** The time limit of one step of the protocol. */
  readonly stepSeconds: number;
  /** The number of the first step to describe in the record, if the method would only count its steps. */
  readonly describedFrom?: number;
  /** Set for the second try, after a step that may belong to no run has exceeded a limit. */
  readonly avoidsSpeculation?: true;
  readonly minimise: boolean;
  /** Whether the verdict is wanted as HTML too. */
  readonly html: boolean;
  /** Whether standard output is reserved for JSON, so that the model's code has to print to standard error. */
  readonly json: boolean;
  /** The path of the test file to generate from a counterexample, if any. */
  readonly test: string | undefined;
}

export type Method =
  | {
      readonly kind: "search";
      readonly threads: number;
      readonly options: Pick<
        VerifyOptions<ProtocolTypes>,
        "depth" | "states" | "megabytes" | "seconds" | "walks" | "exact"
      >;
      /** The path of a saved search to resume. */
      readonly resume: string | undefined;
      /** Where to write the search if a limit ends it. */
      readonly saveSearch: string | undefined;
    }
  | { readonly kind: "walk"; readonly threads: number; readonly plan: WalkPlan }
  | { readonly kind: "runs"; readonly runs: number; readonly seed: number }
  /** Randomised fault runs. */
  | {
      readonly kind: "storms";
      readonly runs: number;
      readonly seed: number;
      readonly seconds?: number | undefined;
    }
  /** The search in rounds, with a budget of steps. */
  | {
      readonly kind: "rounds";
      readonly steps: number;
      readonly seed: number;
      readonly seconds?: number | undefined;
    }
  | { readonly kind: "replay"; readonly recording: Recording }
  /** Returns the states around a run for the explorer, instead of a verdict. */
  | { readonly kind: "explore"; readonly script: Script<ProtocolTypes> }
  /** Takes a share of another thread's random walks and returns their reports, instead of a verdict. */
  | { readonly kind: "share of walks"; readonly plan: WalkPlan; readonly isBesideSearch: boolean };

export interface Verdict {
  readonly outcome: "held" | "vacuous" | "not decided" | "violated" | "bound reached";
  readonly text: string;
  /** The verdict with diagrams and typical runs, if HTML was requested and there is more to show than the text. */
  readonly html?: string;
  readonly json: object;
  /** The counterexample of a search or a walk. */
  readonly recording?: Recording;
  /** The counterexample as a test; missing if a test cannot import the model. */
  readonly test?: string;
}

export type TaskResult<Kind extends Method["kind"]> = Kind extends "explore"
  ? string
  : Kind extends "share of walks"
    ? readonly WalkReport<ProtocolTypes>[]
    : Verdict;

/** A line to display or, from a share of walks, counts for the parent thread. */
export type Progress = string | { readonly walks: number; readonly seed: number };

export type WorkerMessage =
  | { readonly kind: "loaded" }
  | { readonly kind: "progress"; readonly progress: Progress }
  | { readonly kind: "notice"; readonly text: string }
  | { readonly kind: "answer"; readonly answer: TaskResult<Method["kind"]> }
  | { readonly kind: "failed"; readonly sentence: string; readonly exitCode: number };

interface WorkerOptions {
  readonly onProgress?: (progress: Progress) => void;
  /** Receives notices that the user should see before the result is ready. */
  readonly onNotice?: (text: string) => void;
  /** Asks the worker to stop and return its results so far. */
  readonly stop?: AbortSignal | undefined;
  /** Terminates the worker without a result. The signal's reason is thrown. */
  readonly kill?: AbortSignal;
}

/** Runs the task in a new worker thread, which is terminated afterwards. @throws CliError */
export async function runInWorker<Kind extends Method["kind"]>(
  task: Task<Kind>,
  options: WorkerOptions = {},
): Promise<TaskResult<Kind>> {
  const { onProgress, onNotice, stop, kill } = options;
  const { promise, resolve, reject } = Promise.withResolvers<TaskResult<Kind>>();
  const record = new StepRecord();
  const method: Method = task.method;
  const worker = new Worker(new URL(`./thread${extname(import.meta.url)}`, import.meta.url), {
    workerData: { task, record: record.buffer },
    stdout: task.json,
    // A search creates many short-lived objects, so a larger young generation in V8's heap makes it up to 10 % faster.
    ...(method.kind === "search" && {
      resourceLimits: { maxYoungGenerationSizeMb: youngGenerationSize(method.options) },
    }),
    ...(isRandom(method) && { resourceLimits: { maxOldGenerationSizeMb: heapOfRandomRuns } }),
  });
  let isLoaded = false;
  if (task.json) worker.stdout.pipe(process.stderr, { end: false });
  worker.on("message", (message: WorkerMessage) => {
    if (message.kind === "loaded") isLoaded = true;
    else if (message.kind === "progress") onProgress?.(message.progress);
    else if (message.kind === "notice") onNotice?.(message.text);
    else if (message.kind === "answer") resolve(message.answer as TaskResult<Kind>);
    else reject(new CliError(message.sentence, message.exitCode));
  });
  worker.on("error", (error) => reject(isOutOfMemory(error) ? outOfMemory(error, method) : error));
  // Any result arrives before this event, so this rejection takes effect only if the worker sent none.
  worker.on("exit", () => reject(new CliError(exitedEarlyMessage, verifyExitCode.file)));
  stop?.addEventListener("abort", () => {
    record.requestStop();
    worker.postMessage("stop");
  });
  kill?.addEventListener("abort", () => reject(kill.reason));
  const overran = Promise.withResolvers<Overrun>();
  const began = performance.now();
  // Walks are also stopped when the search beside them ends, which is no reason to hurry a slow step.
  const interruption = method.kind === "share of walks" ? undefined : stop;
  const watchdog = setInterval(() => {
    const limit = interruption?.aborted === true ? Math.min(1, task.stepSeconds) : stepSecondsOf(task);
    // If a run takes the speculative step too, the second try waits for it again.
    const seconds = record.isSpeculating ? Math.min(limit, Math.max(1, limit / 3)) : limit;
    const overrun = record.poll({ ...stepLimits, seconds }, () => process.memoryUsage.rss());
    if (overrun !== null) overran.resolve(overrun);
    const loadSeconds = interruption?.aborted === true ? 0 : (maxSecondsOf(method) ?? Infinity);
    if (!isLoaded && performance.now() - began > Math.max(loadSeconds, task.stepSeconds) * 1000)
      reject(new CliError(notLoadedMessage, exitCodeAfter(interruption, verifyExitCode.file)));
  }, pollIntervalMs);
  try {
    const first = await Promise.race([promise.then((answer) => ({ answer })), overran.promise]);
    if ("answer" in first) return first.answer;
    const { isSpeculating } = record;
    await worker.terminate();
    if (isSpeculating && stop?.aborted !== true)
      return await runInWorker({ ...task, avoidsSpeculation: true }, options);
    throw await explainOverrun(task, first, { stop: interruption, ...(kill && { kill }) });
  } finally {
    clearInterval(watchdog);
    await worker.terminate();
  }
}

/** Random runs take too many steps to describe each one, and they keep nothing from one run to the next. */
export const isRandom = ({ kind }: Method): boolean => kind === "storms" || kind === "rounds";

/** In megabytes. */
const heapOfRandomRuns = 1024;

function maxSecondsOf(method: Method): number | undefined {
  if (method.kind === "search") return method.options.seconds;
  if ("plan" in method) return method.plan.seconds;
  return "seconds" in method ? method.seconds : undefined;
}

/** One step may not outlast `--max-seconds` either, unless that is so short that a pause of the garbage collector could. */
const stepSecondsOf = ({ stepSeconds, method }: Task): number =>
  Math.min(stepSeconds, Math.max(maxSecondsOf(method) ?? Infinity, 2));

const exitCodeAfter = (stop: AbortSignal | undefined, otherwise: number): number =>
  stop?.aborted === true ? verifyExitCode.interrupted : otherwise;

/** Starts helper threads, which exit together with this one. */
export function startHelpers(count: number): readonly Post[] {
  return Array.from({ length: count }, (): Post => {
    const worker = new Worker(new URL(`./helper${extname(import.meta.url)}`, import.meta.url));
    worker.unref();
    // If a helper runs out of memory, the search continues without it.
    worker.on("error", (error) => {
      if (!isOutOfMemory(error)) throw error;
    });
    return (message) => worker.postMessage(message);
  });
}

/** The size of the young generation in megabytes. It adds to the memory limit, so it scales with that limit. */
const youngGenerationSize = ({ megabytes = Infinity }: { readonly megabytes?: number }): number =>
  Math.min(192, Math.max(12, megabytes / 16));

export const isOutOfMemory = (error: unknown): boolean =>
  (Object(error) as NodeJS.ErrnoException).code === "ERR_WORKER_OUT_OF_MEMORY";

const outOfMemory = (cause: unknown, method: Method): CliError =>
  new CliError(
    isRandom(method)
      ? `The runs need more than ${heapOfRandomRuns} MB of memory. Does a state keep growing, or does \`step\` keep data outside its state?`
      : "The search ran out of memory; give it a smaller model, or a limit such as --max-memory 1000.",
    verifyExitCode.boundReached,
    { cause },
  );

const notLoadedMessage =
  "The file has not finished loading. Does it have an endless loop outside of its functions?";

const exitedEarlyMessage =
  "The search ended without a result: the file exits the process, or awaits a promise that never settles.";

/**
 * Describes a step that has exceeded a limit. If the step was only counted, the task is repeated with that step described, and
 * the repetition throws when it gets there.
 */
async function explainOverrun(task: Task, overrun: Overrun, options: WorkerOptions): Promise<CliError> {
  const { description, step, excess } = overrun;
  const exitCode = exitCodeAfter(options.stop, verifyExitCode.brokenStep);
  const failure = (found: Overrun): CliError => new CliError(overrunText(found), exitCode, { cause: found });
  if (description !== null || step === null || task.describedFrom !== undefined) return failure(overrun);
  if (exitCode === verifyExitCode.interrupted) return failure(overrun);
  const method = { ...task.method, seconds: undefined };
  try {
    await runInWorker(
      { ...task, method, describedFrom: step, stepSeconds: Math.min(1, task.stepSeconds) },
      options,
    );
  } catch (error) {
    const again = (error as Error).cause;
    if (!isOverrun(again)) throw error;
    return failure({ ...again, excess });
  }
  if (options.stop?.aborted === true) return failure(overrun);
  return new CliError(
    "A step of the protocol hung, but returned when the run was replayed, so the protocol is not deterministic.",
    exitCode,
  );
}

const isOverrun = (cause: unknown): cause is Overrun => "excess" in Object(cause);
