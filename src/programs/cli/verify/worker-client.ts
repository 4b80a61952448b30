// Runs a verification task in a worker thread (./thread.ts) and watches it for steps that hang.
//
// The protocol's code runs only in the worker, so that a step that never returns can be terminated. A busy worker
// cannot receive messages, so the two threads also share a small buffer, `CurrentCall`, in which the worker records
// each step before calling it and the parent can request a stop. The parent polls that buffer twice a second.
//
// Invariant: the buffer's length field is non-zero exactly while a step is running, and its counter changes with every
// step. A non-zero length with an unchanged counter for `stepSeconds` therefore means that one step hangs.
import { extname } from "node:path";
import { Worker } from "node:worker_threads";
import type { ExplorerData } from "../../../course/figures/index.ts";
import type { Recording, VerifyOptions, WalkPlan } from "../../../course/verify/index.ts";
import { type Post, type WalkReport } from "../../../engine/check/index.ts";
import {
  formatValue,
  type Protocol,
  type Script,
  type ProtocolTypes,
} from "../../../protocols/core/index.ts";
import { formatCount } from "../../../text/index.ts";
import { CliError } from "../errors.ts";
import { verifyExitCode } from "../exit-codes.ts";

export interface Task<Kind extends Method["kind"] = Method["kind"]> {
  readonly subject: Recording["subject"];
  readonly method: Method & { readonly kind: Kind };
  /** The time limit of one step of the protocol. */
  readonly stepSeconds: number;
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
        "depth" | "states" | "megabytes" | "seconds" | "walks"
      >;
      /** The path of a saved search to resume. */
      readonly resume: string | undefined;
      /** Where to write the search if a limit ends it. */
      readonly saveSearch: string | undefined;
    }
  | { readonly kind: "walk"; readonly threads: number; readonly plan: WalkPlan }
  | { readonly kind: "runs"; readonly runs: number; readonly seed: number }
  /** Randomised fault runs. With `isWatched`, each step's state and input are recorded, to describe one that hangs. */
  | {
      readonly kind: "storms";
      readonly runs: number;
      readonly seed: number;
      readonly seconds?: number | undefined;
      readonly isWatched?: true;
    }
  /** The search in rounds, with a budget of steps. */
  | {
      readonly kind: "rounds";
      readonly steps: number;
      readonly seed: number;
      readonly seconds?: number | undefined;
      readonly isWatched?: true;
    }
  | { readonly kind: "replay"; readonly recording: Recording }
  /** Returns the states around a run for the explorer, instead of a verdict. */
  | { readonly kind: "explore"; readonly script: Script<ProtocolTypes> }
  /** Takes a share of another thread's random walks and returns their reports, instead of a verdict. */
  | { readonly kind: "share of walks"; readonly plan: WalkPlan };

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
  ? ExplorerData
  : Kind extends "share of walks"
    ? readonly WalkReport<ProtocolTypes>[]
    : Verdict;

/** A line to display or, from a share of walks, counts for the parent thread. */
export type Progress = string | { readonly walks: number; readonly seed: number };

export type WorkerMessage =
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
  { onProgress, onNotice, stop, kill }: WorkerOptions = {},
): Promise<TaskResult<Kind>> {
  const { promise, resolve, reject } = Promise.withResolvers<TaskResult<Kind>>();
  const call = new CurrentCall();
  const method: Method = task.method;
  const worker = new Worker(new URL(`./thread${extname(import.meta.url)}`, import.meta.url), {
    workerData: { task, call: call.buffer },
    stdout: task.json,
    // A search creates many short-lived objects, so a larger young generation in V8's heap makes it up to 10 % faster.
    ...(method.kind === "search" && {
      resourceLimits: { maxYoungGenerationSizeMb: youngGenerationSize(method.options) },
    }),
  });
  if (task.json) worker.stdout.pipe(process.stderr, { end: false });
  worker.on("message", (message: WorkerMessage) => {
    if (message.kind === "progress") onProgress?.(message.progress);
    else if (message.kind === "notice") onNotice?.(message.text);
    else if (message.kind === "answer") resolve(message.answer as TaskResult<Kind>);
    else reject(new CliError(message.sentence, message.exitCode));
  });
  worker.on("error", (error) => reject(isOutOfMemory(error) ? outOfMemory(error) : error));
  // Any result arrives before this event, so this rejection takes effect only if the worker sent none.
  worker.on("exit", () => reject(new CliError(exitedEarlyMessage, verifyExitCode.file)));
  stop?.addEventListener("abort", () => {
    call.requestStop();
    worker.postMessage("stop");
  });
  kill?.addEventListener("abort", () => reject(kill.reason));
  const watchdog = setInterval(() => {
    const hanging = call.hangingFor(task.stepSeconds);
    if (hanging === null) return;
    clearInterval(watchdog);
    resolve(reportHangingStep(task, hanging));
  }, 500);
  try {
    return await promise;
  } finally {
    clearInterval(watchdog);
    await worker.terminate();
  }
}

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

const outOfMemory = (cause: unknown): CliError =>
  new CliError(
    "The search ran out of memory; give it a smaller model, or a limit such as --max-memory 1000.",
    verifyExitCode.boundReached,
    { cause },
  );

const exitedEarlyMessage =
  "The search ended without a result: the file exits the process, or awaits a promise that never settles.";

/**
 * Throws an error that describes the hanging step. A fault run does not record its steps' states and inputs, so it is first
 * replayed with recording on, and the replay throws that error when it hangs at the same step.
 */
async function reportHangingStep(task: Task, { text, seed }: HangingCall): Promise<never> {
  const { stepSeconds } = task;
  if (text !== null) {
    const time = formatCount(stepSeconds, "second");
    throw new CliError(
      `The protocol's step has not returned for ${time} ${text}.`,
      verifyExitCode.brokenStep,
    );
  }
  const again =
    task.method.kind === "rounds"
      ? { ...task.method, seconds: undefined }
      : ({ kind: "storms", runs: 1, seed } as const);
  await runInWorker({
    ...task,
    method: { ...again, isWatched: true },
    stepSeconds: Math.min(1, stepSeconds),
  });
  throw new CliError(
    "A step of the protocol hung, but returned when the run was replayed, so the protocol is not deterministic.",
    verifyExitCode.brokenStep,
  );
}

interface HangingCall {
  /** The step's node, state and input, possibly truncated, or null if steps were only counted. */
  readonly text: string | null;
  /** The seed of the fault run in which the step hangs. */
  readonly seed: number;
}

/**
 * The header's fields: the description's length (0 if no step is running), the step counter, the fault run's seed, and
 * the stop flag.
 */
const headerField = { length: 0, nth: 1, seed: 2, stop: 3 } as const;
/** A special length: a step is running, but it has no description. */
const onlyCounted = -1;

/** Shared memory in which the worker records each step of the protocol before calling it. */
export class CurrentCall {
  readonly buffer: SharedArrayBuffer;
  readonly #head: Int32Array;
  readonly #text: Uint8Array;
  /** The step that was running at the last poll, and when it was first seen. */
  #seen = { nth: 0, since: Date.now() };

  constructor(buffer = new SharedArrayBuffer(2 ** 16)) {
    this.buffer = buffer;
    this.#head = new Int32Array(buffer, 0, 4);
    this.#text = new Uint8Array(buffer, this.#head.byteLength);
  }

  /**
   * Wraps a protocol so that its steps are recorded in the shared buffer.
   * @param isCounted whether to count the steps without describing them, which is much faster.
   */
  instrument(protocol: Protocol<ProtocolTypes>, isCounted: boolean): Protocol<ProtocolTypes> {
    return {
      name: protocol.name,
      ...(protocol.phrases && { phrases: protocol.phrases }),
      initial: (self) => protocol.initial(self),
      step: (state, input, context) => {
        const text = isCounted
          ? null
          : `at node ${context.self}, in state ${formatValue(state)}, on input ${formatValue(input)}`;
        const length = text === null ? onlyCounted : new TextEncoder().encodeInto(text, this.#text).written;
        Atomics.add(this.#head, headerField.nth, 1);
        Atomics.store(this.#head, headerField.length, length);
        const transition = protocol.step(state, input, context);
        Atomics.store(this.#head, headerField.length, 0);
        return transition;
      },
    };
  }

  /** Asks the worker to stop. Unlike a message, a flag in shared memory is visible to a thread that is busy. */
  requestStop(): void {
    Atomics.store(this.#head, headerField.stop, 1);
  }

  get isStopRequested(): boolean {
    return Atomics.load(this.#head, headerField.stop) === 1;
  }

  beginFaultRun(seed: number): void {
    Atomics.store(this.#head, headerField.seed, seed);
  }

  /** Returns the step that has been running at every poll for this many seconds, if there is one. */
  hangingFor(seconds: number): HangingCall | null {
    const length = Atomics.load(this.#head, headerField.length);
    const index = Atomics.load(this.#head, headerField.nth);
    if (length === 0 || index !== this.#seen.nth) this.#seen = { nth: index, since: Date.now() };
    if (length === 0 || Date.now() - this.#seen.since < seconds * 1000) return null;
    const text = length === onlyCounted ? null : new TextDecoder().decode(this.#text.slice(0, length));
    return { text, seed: Atomics.load(this.#head, headerField.seed) };
  }
}
