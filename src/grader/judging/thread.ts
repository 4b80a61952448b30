import { once } from "node:events";
import { extname } from "node:path";
import { Worker } from "node:worker_threads";
import type { PackedExercise, Verdict } from "../../judge/core/index.ts";
import type { SandboxCode } from "../../judge/submission/answering.ts";
import type { Isolation } from "../isolation.ts";
import { timesForAnswer, type Limits } from "../../judge/submission/limits.ts";
import { type Child, processorTime } from "../linux/child.ts";
import type { ChildPool } from "../linux/spawner.ts";
import type { StoppedCheck } from "../../judge/submission/answers.ts";
import { Mailbox } from "./mailbox.ts";

/** The interval between two checks of the time limits, in milliseconds. */
const checkIntervalMs = 20;
/** How long a sandbox may take to start on a busy machine, in milliseconds. */
const startTimeoutMs = 120_000;
/** The interval between two checks of the judge's own CPU time, in milliseconds. */
const judgeCheckIntervalMs = 200;
/** The judge's memory limit in megabytes, ten times what the largest exercise needs. */
const judgeHeapMb = 2_048;

export interface ThreadSettings {
  readonly isolation: Isolation;
  /** Null if the isolation needs no process. */
  readonly pool: ChildPool | null;
}

/** The time limits that abort the judging of a submission. */
export type TimeLimit = "whole" | "answering" | "wall";

/** A verdict, an exceeded time or memory limit, or a failure that is not the submission's fault. */
export type JudgingResult =
  | {
      readonly kind: "verdict";
      readonly verdict: Verdict;
      /** Whether any call was stopped by a time limit. */
      readonly wasStopped: boolean;
    }
  | {
      readonly kind: "overrun";
      readonly limit: TimeLimit;
      /** The index of the check that was running. */
      readonly check: number;
    }
  | { readonly kind: "no verdict"; readonly error: string };

/**
 * The main thread's handle on a judging thread.
 *
 * The judge is synchronous, so the worker blocks on a pipe while a submission runs, and cannot time itself. This class
 * supplies the worker's sandbox processes through the `Mailbox` and polls their CPU time. To stop a call that takes too
 * long, it kills the sandbox, which closes the pipe and thereby unblocks the worker.
 *
 * Invariant: a pipe is closed on our side only when the worker can no longer be reading from it.
 */
export class JudgingThread {
  readonly #settings: ThreadSettings;
  readonly #mailbox = new Mailbox();
  readonly #worker: Worker;
  readonly #ready = Promise.withResolvers<void>();
  #judging = Promise.withResolvers<JudgingResult>();
  #isAlive = true;
  /** The number of calls of the current submission that have timed out. */
  #timeouts = 0;
  /** The number of checks of the current submission that have a result. */
  #checksJudged = 0;
  /** The thread's folder in /proc; null if this is not Linux. */
  #procPath: string | null = null;

  constructor(settings: ThreadSettings) {
    this.#settings = settings;
    const { isolation } = settings;
    this.#worker = new Worker(new URL(`./worker${extname(import.meta.url)}`, import.meta.url), {
      workerData: { isolation, mailbox: this.#mailbox.memory } satisfies ThreadSetup,
      resourceLimits: { maxOldGenerationSizeMb: judgeHeapMb },
    });
    this.#worker.on("message", (report: ThreadMessage) => this.#onMessage(report));
    this.#worker.on("error", (error: NodeJS.ErrnoException) => {
      this.#judging.resolve(
        error.code === "ERR_WORKER_OUT_OF_MEMORY"
          ? { kind: "overrun", limit: "whole", check: this.#checksJudged }
          : { kind: "no verdict", error: error.stack ?? error.message },
      );
    });
    this.#worker.on("exit", () => {
      this.#isAlive = false;
      this.#ready.resolve();
      this.#judging.resolve({ kind: "no verdict", error: "The judging thread has ended." });
    });
  }

  /** Whether it can judge another submission. */
  get isAlive(): boolean {
    return this.#isAlive;
  }

  /** Judges one submission at a time. Its process has ended when the promise resolves. */
  async judge(request: JudgeRequest): Promise<JudgingResult> {
    const { pool } = this.#settings;
    const { limits } = request;
    this.#judging = Promise.withResolvers();
    this.#timeouts = 0;
    this.#checksJudged = 0;
    // The start of the thread does not count towards the time limit.
    await this.#ready.promise;
    const overrun = (limit: TimeLimit) => (): void =>
      this.#judging.resolve({ kind: "overrun", limit, check: this.#checksJudged });
    const whole = setTimeout(overrun("wall"), limits.wall);
    const watchJudge = setInterval(this.#newJudgeWatch(limits, overrun("whole")), judgeCheckIntervalMs);
    const watch =
      pool === null
        ? undefined
        : setInterval(this.#newWatch(pool, limits, overrun("answering")), checkIntervalMs);
    this.#worker.postMessage(request);
    const judging = await this.#judging.promise;
    clearTimeout(whole);
    clearInterval(watchJudge);
    clearInterval(watch);
    if (judging.kind === "overrun") await this.end();
    else await pool?.dismiss();
    return judging;
  }

  async end(): Promise<void> {
    if (!this.#isAlive) return;
    const exit = once(this.#worker, "exit");
    // The thread may be blocked reading from the child, so kill the child first to unblock it. The pipes are closed only after
    // the thread has exited.
    this.#settings.pool?.current?.stop();
    void this.#worker.terminate();
    await exit;
    await this.#settings.pool?.dismiss();
  }

  #onMessage(report: ThreadMessage): void {
    switch (report.kind) {
      case "ready":
        this.#procPath = report.procPath;
        this.#ready.resolve();
        return;
      case "child wanted":
        void this.#giveChild();
        return;
      case "check judged":
        this.#checksJudged++;
        return;
      case "verdict":
        this.#judging.resolve({ ...report, wasStopped: report.wasStopped || this.#timeouts > 0 });
        return;
      case "no verdict":
        this.#judging.resolve(report);
        return;
    }
  }

  async #giveChild(): Promise<void> {
    const { pool } = this.#settings;
    try {
      const child = await pool!.next();
      void this.#reportExit(child);
      this.#mailbox.give(child);
    } catch (error) {
      this.#judging.resolve({ kind: "no verdict", error: `The sandbox does not start: ${String(error)}` });
      this.#mailbox.give(null);
    }
  }

  async #reportExit(child: Child): Promise<void> {
    const exit = await child.ended;
    if (this.#settings.pool?.current !== child) return;
    if (exit.kind === "too slow") this.#timeouts++;
    this.#mailbox.reportExit(exit);
  }

  /**
   * Returns a poll function that aborts the judging when the judge has used up its CPU time. Where the system does not
   * report CPU time, it uses wall-clock time.
   */
  #newJudgeWatch(limits: Limits, overrun: () => void): () => void {
    const used = (): number =>
      (this.#procPath === null ? null : processorTime(this.#procPath)) ?? performance.now();
    const before = used();
    return () => {
      if (used() - before > limits.whole) overrun();
    };
  }

  /**
   * Returns a poll function that stops the child if one call takes too much CPU time, and aborts the judging if all
   * calls together do.
   */
  #newWatch(pool: ChildPool, limits: Limits, overrun: () => void): () => void {
    let seen = -1;
    /** When this wait began, and when the submission was last seen using the CPU. */
    let began = 0;
    let awake = 0;
    let usedBefore = 0;
    let usedLast = 0;
    let isStopped = false;
    return () => {
      const now = performance.now();
      const { waiting } = this.#mailbox;
      if (waiting === null || (isStopped && waiting.count === seen)) return;
      const { current } = pool;
      const used = current?.processorTime ?? 0;
      if (waiting.count !== seen) {
        seen = waiting.count;
        began = awake = now;
        usedBefore = usedLast = used;
        isStopped = false;
      }
      if (used !== usedLast) {
        usedLast = used;
        awake = now;
      }
      const times = timesForAnswer(limits, this.#timeouts, waiting.what === "search");
      const isOver =
        waiting.what === "start"
          ? now - began > startTimeoutMs
          : used - usedBefore > times.call || now - awake > times.asleep;
      if (isOver) {
        isStopped = true;
        current?.stop();
      } else if (used > limits.answering) overrun();
    };
  }
}

/** The settings of a judging thread. */
export interface ThreadSetup {
  readonly isolation: Isolation;
  readonly mailbox: SharedArrayBuffer;
}

/** A message to the thread: judge this submission. */
export interface JudgeRequest {
  /** The slug of the exercise. */
  readonly slug: string;
  /** Present for a course's custom exercise. */
  readonly packed?: PackedExercise;
  readonly seed: number;
  readonly sandboxCode: SandboxCode;
  /** The variables in which the submission may keep state between calls. */
  readonly outside: readonly string[];
  readonly limits: Limits;
  /** The stage in which an earlier attempt ran out of time. It fails with this sentence, without being run again. */
  readonly timedOut?: StoppedCheck;
}

/** A message from the thread. */
export type ThreadMessage =
  /** The thread has started. `procPath` is its folder in /proc, or null if this is not Linux. */
  | { readonly kind: "ready"; readonly procPath: string | null }
  /** The thread waits for a new child process. */
  | { readonly kind: "child wanted" }
  | { readonly kind: "check judged" }
  | Exclude<JudgingResult, { readonly kind: "overrun" }>;
