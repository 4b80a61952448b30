// How to ask a thread (./thread.ts). The protocol's code runs only there, so that a step that never returns can be ended.
import { extname } from "node:path";
import { Worker } from "node:worker_threads";
import type { ExplorerData } from "../../../course/figures/index.ts";
import type { Recording, VerifyOptions, WalkPlan } from "../../../course/verify/index.ts";
import { type WalkReport, shown } from "../../../engine/check/index.ts";
import type { Protocol, Script, Vocabulary } from "../../../protocols/core/index.ts";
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
  /** Where a counterexample is to be written as a test, if it is. */
  readonly test: string | undefined;
}

export type Method =
  | {
      readonly kind: "search";
      readonly threads: number;
      readonly options: Pick<
        VerifyOptions<Vocabulary>,
        "depth" | "states" | "megabytes" | "seconds" | "walks"
      >;
      /** A file with a search to go on with. */
      readonly resume: string | undefined;
      /** Where to write the search if a limit ends it. */
      readonly saveSearch: string | undefined;
    }
  | { readonly kind: "walk"; readonly threads: number; readonly plan: WalkPlan }
  | { readonly kind: "runs"; readonly runs: number; readonly seed: number }
  /** `isWatched`: each step is noted in words, to name one that never returns. */
  | {
      readonly kind: "storms";
      readonly runs: number;
      readonly seed: number;
      readonly seconds?: number | undefined;
      readonly isWatched?: true;
    }
  | { readonly kind: "replay"; readonly recording: Recording }
  /** No verdict, but the states around a run. */
  | { readonly kind: "explore"; readonly script: Script<Vocabulary> }
  /** No verdict, but a share of the walks of another thread. */
  | { readonly kind: "share of walks"; readonly plan: WalkPlan };

export interface Verdict {
  readonly outcome: "held" | "vacuous" | "not decided" | "violated" | "bound reached";
  readonly text: string;
  /** The verdict with drawings and typical runs, if that was wanted and there is more to show than the text. */
  readonly html?: string;
  readonly json: object;
  /** The counterexample of a search or a walk. */
  readonly recording?: Recording;
  /** The counterexample as a test; missing if a test cannot import the model. */
  readonly test?: string;
}

export type Answer<Kind extends Method["kind"]> = Kind extends "explore"
  ? ExplorerData
  : Kind extends "share of walks"
    ? readonly WalkReport<Vocabulary>[]
    : Verdict;

/** A line for people; of a share of walks, numbers for the thread that asked. */
export type Progress = string | { readonly walks: number; readonly seed: number };

export type FromThread =
  | { readonly kind: "progress"; readonly progress: Progress }
  | { readonly kind: "notice"; readonly text: string }
  | { readonly kind: "answer"; readonly answer: Answer<Method["kind"]> }
  | { readonly kind: "failed"; readonly sentence: string; readonly exitCode: number };

interface AskOptions {
  readonly onProgress?: (progress: Progress) => void;
  /** Gets what the user should know before the answer is there. */
  readonly onNotice?: (text: string) => void;
  /** Asks for what has been found so far. */
  readonly stop?: AbortSignal | undefined;
  /** Ends the thread without an answer: its reason is thrown. */
  readonly kill?: AbortSignal;
}

/** Starts a thread for the task, and ends it. @throws CliError */
export async function ask<Kind extends Method["kind"]>(
  task: Task<Kind>,
  { onProgress, onNotice, stop, kill }: AskOptions = {},
): Promise<Answer<Kind>> {
  const { promise, resolve, reject } = Promise.withResolvers<Answer<Kind>>();
  const call = new CurrentCall();
  const method: Method = task.method;
  const worker = new Worker(new URL(`./thread${extname(import.meta.url)}`, import.meta.url), {
    workerData: { task, call: call.buffer },
    stdout: task.json,
    // A search creates much that is soon garbage: with more room for it, it is up to a tenth faster.
    ...(method.kind === "search" && {
      resourceLimits: { maxYoungGenerationSizeMb: roomForGarbage(method.options) },
    }),
  });
  if (task.json) worker.stdout.pipe(process.stderr, { end: false });
  worker.on("message", (message: FromThread) => {
    if (message.kind === "progress") onProgress?.(message.progress);
    else if (message.kind === "notice") onNotice?.(message.text);
    else if (message.kind === "answer") resolve(message.answer as Answer<Kind>);
    else reject(new CliError(message.sentence, message.exitCode));
  });
  worker.on("error", (error) => reject(isOutOfMemory(error) ? outOfMemory(error) : error));
  // An answer arrives before this event.
  worker.on("exit", () => reject(new CliError(leftEarly, verifyExitCode.file)));
  stop?.addEventListener("abort", () => {
    call.requestStop();
    worker.postMessage("stop");
  });
  kill?.addEventListener("abort", () => reject(kill.reason));
  const pulse = setInterval(() => {
    const hanging = call.hangingFor(task.stepSeconds);
    if (hanging === null) return;
    clearInterval(pulse);
    resolve(blame(task, hanging));
  }, 500);
  try {
    return await promise;
  } finally {
    clearInterval(pulse);
    await worker.terminate();
  }
}

/** In megabytes. It comes on top of the memory limit, so it is small if that is. */
const roomForGarbage = ({ megabytes = Infinity }: { readonly megabytes?: number }): number =>
  Math.min(192, Math.max(12, megabytes / 16));

export const isOutOfMemory = (error: unknown): boolean =>
  (Object(error) as NodeJS.ErrnoException).code === "ERR_WORKER_OUT_OF_MEMORY";

const outOfMemory = (cause: unknown): CliError =>
  new CliError(
    "The search ran out of memory; give it a smaller model, or a limit such as --max-memory 1000.",
    verifyExitCode.boundReached,
    { cause },
  );

const leftEarly =
  "The search ended without a result: the file ends the process, or waits for something that never comes.";

/** Names the step that does not return. A storm has no words for its steps, so it is played once more. */
async function blame(task: Task, { text, seed }: HangingCall): Promise<never> {
  const { stepSeconds } = task;
  if (text !== null) {
    const time = `${stepSeconds} ${stepSeconds === 1 ? "second" : "seconds"}`;
    throw new CliError(
      `The protocol's step has not returned for ${time} ${text}.`,
      verifyExitCode.brokenStep,
    );
  }
  const method = { kind: "storms", runs: 1, seed, isWatched: true } as const;
  await ask({ ...task, method, stepSeconds: Math.min(1, stepSeconds) });
  throw new CliError(
    "A step of the protocol did not return, and did so when it was asked again: it depends on chance.",
    verifyExitCode.brokenStep,
  );
}

interface HangingCall {
  /** Cut off if it is long; null if the call was only counted. */
  readonly text: string | null;
  /** Of the storm in which it happens. */
  readonly seed: number;
}

/** The numbers before the text: its length, 0 if no call is running; which call it is; the seed of the storm; and whether to stop. */
const cell = { length: 0, nth: 1, seed: 2, stop: 3 } as const;
/** In place of the length: a call is under way, and there is no text. */
const onlyCounted = -1;

/** Shared memory in which a thread notes each call of the protocol before it makes it. */
export class CurrentCall {
  readonly buffer: SharedArrayBuffer;
  readonly #head: Int32Array;
  readonly #text: Uint8Array;
  /** The call that was under way at the last look, and since when. */
  #seen = { nth: 0, since: Date.now() };

  constructor(buffer = new SharedArrayBuffer(2 ** 16)) {
    this.buffer = buffer;
    this.#head = new Int32Array(buffer, 0, 4);
    this.#text = new Uint8Array(buffer, this.#head.byteLength);
  }

  /** A protocol whose calls are noted here. @param isCounted only counts them, which takes far less time. */
  noting(protocol: Protocol<Vocabulary>, isCounted: boolean): Protocol<Vocabulary> {
    return {
      name: protocol.name,
      ...(protocol.phrases && { phrases: protocol.phrases }),
      initial: (self) => protocol.initial(self),
      step: (state, input, context) => {
        const text = isCounted
          ? null
          : `at node ${context.self}, in state ${shown(state)}, on input ${shown(input)}`;
        const length = text === null ? onlyCounted : new TextEncoder().encodeInto(text, this.#text).written;
        Atomics.add(this.#head, cell.nth, 1);
        Atomics.store(this.#head, cell.length, length);
        const transition = protocol.step(state, input, context);
        Atomics.store(this.#head, cell.length, 0);
        return transition;
      },
    };
  }

  /** Unlike a message, this reaches a thread that is busy. */
  requestStop(): void {
    Atomics.store(this.#head, cell.stop, 1);
  }

  get isStopRequested(): boolean {
    return Atomics.load(this.#head, cell.stop) === 1;
  }

  beginStorm(seed: number): void {
    Atomics.store(this.#head, cell.seed, seed);
  }

  /** The call that has been under way at every look for so many seconds, if there is one. */
  hangingFor(seconds: number): HangingCall | null {
    const length = Atomics.load(this.#head, cell.length);
    const nth = Atomics.load(this.#head, cell.nth);
    if (length === 0 || nth !== this.#seen.nth) this.#seen = { nth, since: Date.now() };
    if (length === 0 || Date.now() - this.#seen.since < seconds * 1000) return null;
    const text = length === onlyCounted ? null : new TextDecoder().decode(this.#text.slice(0, length));
    return { text, seed: Atomics.load(this.#head, cell.seed) };
  }
}
