import { stringify } from "safe-stable-stringify";
import type { Scores } from "../../figures/index.ts";
import {
  longerSearch,
  onScale,
  type CaseResult,
  type Scale,
  type PackedExercise,
  type SavedFailures,
  type StageProgress,
  type Verdict,
} from "../core/index.ts";
import { excessText, type Excess } from "../../engine/check/index.ts";
import type { StoppedCheck } from "../submission/answers.ts";

// The browser loads this module too, so do not import Node's modules here.

/** A solution to judge. */
export interface Task {
  readonly slug: string;
  /** Present for a course's own exercise. */
  readonly packed?: PackedExercise;
  readonly scale?: Scale | undefined;
  /** The source text, or the index of one of the exercise's mutants. Tests use mutants to compare verdicts across runtimes. */
  readonly solution: { readonly text: string } | { readonly planted: number };
  readonly seed: number;
  readonly longerSeed?: number | undefined;
  /** Whether to record which line creates each message. */
  readonly withLines: boolean;
  readonly savedFailures?: SavedFailures;
  /** Where earlier runners had to be stopped. The judge is deterministic, so this one fails there without running the code. */
  readonly overruns?: readonly StoppedQuestion[];
  readonly stopped?: StoppedCheck;
}

/** A question whose answer took too much time or memory. Questions are numbered from 1. */
export interface StoppedQuestion {
  readonly question: number;
  readonly excess: Excess;
}

/** What a runner reports. */
export type RunnerMessage =
  /** The exercise is loaded, and the solution is next. */
  | { readonly kind: "begins"; readonly isProject: boolean }
  | { readonly kind: "progress"; readonly progress: StageProgress }
  | { readonly kind: "printed"; readonly text: string }
  | { readonly kind: "case"; readonly result: CaseResult }
  | RunnerResult;

/** The last message of a runner. */
export type RunnerResult =
  | {
      readonly kind: "judged";
      readonly verdict: Verdict;
      readonly lines?: MessageLines;
      readonly scores?: Scores;
    }
  /** The solution was rejected before any check ran. */
  | { readonly kind: "does not load"; readonly sentence: string }
  | ({ readonly kind: "overrun" } & StoppedQuestion)
  /** The runner has ended without a verdict. With `isExhausted`, the solution has used up the time or memory of a whole check. */
  | { readonly kind: "ended"; readonly sentence: string; readonly isExhausted?: boolean };

/**
 * The process or web worker in which one solution is judged. It can be terminated if the solution loops forever or exhausts its
 * memory.
 */
export interface SolutionRunner {
  readonly send: (task: Task) => void;
  readonly end: () => void;
  /** The processor time that it has used, in milliseconds. A browser does not report it. */
  readonly processorTime?: () => number;
}

export type StartRunner = (onMessage: (message: RunnerMessage) => void) => SolutionRunner;

/** The time limit of the judge, and the means to observe or stop it. */
export interface JudgingOptions {
  /**
   * The limit on the solution's processor time. Default: 20, or 200 for a project, and more for its longer search. An endless loop reaches the step limit sooner, and a solution that
   * blocks is stopped after ten times as much wall-clock time.
   */
  readonly seconds?: number;
  /** Cancels the check. */
  readonly signal?: AbortSignal;
  /** Called with the result of each check as soon as it is known. */
  readonly judged?: (result: CaseResult) => void;
  /** Called while a stage of a project is running. */
  readonly onProgress?: (progress: StageProgress) => void;
}

/** The result of judging a solution. */
export type Judged = {
  /** The solution's console output, truncated if it is long. */
  readonly printed: string;
} & (
  | {
      readonly kind: "judged";
      readonly verdict: Verdict;
      /** @internal */
      readonly lines?: MessageLines;
      /** The costs of a replicated store that has passed every stage. */
      readonly scores?: Scores;
      /** Says how to run a project that has passed as real processes. */
      readonly finale?: string;
    }
  /** There is no verdict, for the reason given in a sentence. */
  | {
      readonly kind: "not judged";
      readonly sentence: string;
      /** Whether the grader refuses the file for the same reason. */
      readonly isRefused?: boolean;
    }
);

/** The result of judging the file of an exercise. */
export type Checked = { readonly slug: string; readonly file: string } & Judged;

const maxPrinted = 20_000;

/** The timeout for loading an exercise, which does not count against the solution. */
const startSeconds = 180;

/** The wall-clock limit, as a multiple of the limit on processor time. */
const wallClockFactor = 10;
const checkIntervalMs = 250;

/** The judge stops calling a function after two overruns, so only a solution that fails at random needs more runners. */
const maxOverruns = 12;

/**
 * Judges a solution in a runner of its own. If the runner has to be stopped, a new one starts over and fails the check or the
 * question at which that happened, so that the solution keeps its other points. Never rejects because of what the solution does.
 */
export async function judgeInRunner(
  start: StartRunner,
  first: Task,
  options: JudgingOptions = {},
): Promise<Judged> {
  /** How many results the caller has had. A new runner repeats them, and the progress before them. */
  let reported = 0;
  for (let task = first; ;) {
    const seen = { checks: 0, isProject: false };
    const { result, printed } = await runOnce(start, task, options, (message) => {
      if (message.kind === "begins") seen.isProject = message.isProject;
      else if (message.kind === "progress") {
        const isRepeated = seen.checks < reported || (task !== first && "stillFails" in message.progress);
        if (!isRepeated) options.onProgress?.(message.progress);
      } else if (++seen.checks > reported) {
        reported++;
        options.judged?.(message.result);
      }
    });
    const { overruns = [], stopped, scale } = task;
    if (result.kind === "judged")
      return { printed, ...result, ...(scale && { verdict: onScale(result.verdict, scale) }) };
    if (result.kind === "overrun" && overruns.length < maxOverruns) {
      task = { ...task, overruns: [...overruns, result] };
    } else if (
      result.kind === "ended" &&
      result.isExhausted === true &&
      seen.isProject &&
      stopped === undefined
    ) {
      task = { ...task, stopped: { check: seen.checks, sentence: result.sentence } };
    } else {
      const sentence =
        result.kind === "overrun" ? excessText("Your solution", result.excess) : result.sentence;
      return { printed, kind: "not judged", sentence, isRefused: result.kind === "does not load" };
    }
  }
}

async function runOnce(
  start: StartRunner,
  task: Task,
  { seconds: limit, signal }: JudgingOptions,
  onNews: (message: Extract<RunnerMessage, { readonly kind: "begins" | "progress" | "case" }>) => void,
): Promise<{ readonly result: RunnerResult; readonly printed: string }> {
  let printed = "";
  let timer: ReturnType<typeof setTimeout> | undefined;
  let watch: ReturnType<typeof setInterval> | undefined;
  let runner: SolutionRunner | undefined;
  const result = await new Promise<RunnerResult>((resolve) => {
    const stop = (sentence: string, isExhausted = false): void =>
      resolve({ kind: "ended", sentence, isExhausted });
    const stopAfter = (seconds: number, sentence: string): void => {
      clearTimeout(timer);
      timer = setTimeout(stop, seconds * 1000, sentence);
    };
    const begin = (seconds: number): void => {
      const timeout = seconds * wallClockFactor;
      stopAfter(timeout, `The check was stopped after ${timeout} s. Is your solution waiting for something?`);
      // In a browser, the wall-clock limit has to suffice.
      const used = (): number => runner?.processorTime?.() ?? 0;
      // Starting up and loading the exercise do not count against the solution.
      const before = used();
      const sentence = `The check was stopped after ${seconds} s of processor time. Does your solution have an endless loop?`;
      watch = setInterval(() => used() - before >= seconds * 1000 && stop(sentence, true), checkIntervalMs);
    };
    runner = start((message) => {
      if (message.kind === "printed") printed = (printed + message.text).slice(0, maxPrinted);
      else if (message.kind === "case" || message.kind === "progress") onNews(message);
      else if (message.kind === "begins") {
        onNews(message);
        begin(limit ?? (message.isProject ? 200 * (task.longerSeed === undefined ? 1 : longerSearch) : 20));
      } else resolve(message);
    });
    stopAfter(
      startSeconds,
      `The checker was not ready after ${startSeconds} s, probably because this machine is busy. Try again.`,
    );
    const cancel = (): void => stop("The check was cancelled.");
    if (signal?.aborted) cancel();
    signal?.addEventListener("abort", cancel, { once: true });
    runner.send(task);
  });
  clearTimeout(timer);
  clearInterval(watch);
  runner?.end();
  // V8's own report of a full heap would only bury our message.
  return { result, printed: printed.split("\n<--- Last few GCs --->")[0]! };
}

/** Maps a message, as JSON with sorted keys, to the 1-based line of the solution that created it. */
export type MessageLines = Readonly<Record<string, number>>;

/** The line that made a message like this one; null if no line did, or several. */
export function lineOfMessage(lines: MessageLines, message: unknown): number | null {
  return lines[messageText(message)] ?? null;
}

export const messageText = (message: unknown): string => stringify(message) ?? "";
