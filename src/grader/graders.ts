import { catalogued, loadExercise, unjudged, type Verdict } from "../judge/core/index.ts";
import { exerciseScript, runnerScript } from "./inside/bundle.ts";
import type { Isolation } from "./isolation.ts";
import { SandboxError } from "../judge/submission/answers.ts";
import { type JudgeRequest, JudgingThread, type JudgingResult, type TimeLimit } from "./judging/thread.ts";
import { defaultLimits, limitsOf, type Limits } from "../judge/submission/limits.ts";
import { ChildPool, Spawner } from "./linux/spawner.ts";
import { Preparer } from "./prepare/preparer.ts";

/** A submitted file for one exercise. */
export interface Submission {
  /** Slug of the exercise. */
  readonly exercise: string;
  readonly text: string;
  /** Determines the random test inputs. The same text with the same seed gets the same verdict. */
  readonly seed: number;
}

export interface Graded {
  readonly verdict: Verdict;
  readonly isolation: Isolation;
  /** Whether a time limit has stopped the solution, so that another attempt may end differently. */
  readonly wasCutShort?: true;
  /** The time from text to verdict, in milliseconds. */
  readonly took: number;
}

export interface GradersOptions {
  readonly isolation: Isolation;
  /** The number of submissions to judge concurrently. Defaults to 1. */
  readonly jobs?: number;
  readonly limits?: Partial<Limits>;
  /** `bare` runs Node without bubblewrap, to measure the cost of the sandbox. */
  readonly sandbox?: "bubblewrap" | "bare";
}

/**
 * A pool of judging threads, which judges several submissions concurrently without any being able to affect another.
 */
export class Graders {
  readonly #options: GradersOptions;
  readonly #limits: Limits;
  readonly #spawner: Spawner | null;
  readonly #script: Promise<string>;
  readonly #preparer: Preparer;
  readonly #idle: JudgingSlot[] = [];
  readonly #waiting: ((slot: JudgingSlot) => void)[] = [];
  #slots = 0;
  #judgings = 0;
  /** Resolves when no judging is in progress any more. */
  #allEnded = Promise.withResolvers<void>();
  /** Pending while a submission is being judged exclusively, and otherwise null. */
  #exclusive: Promise<void> | null = null;

  constructor(options: GradersOptions) {
    this.#options = options;
    this.#limits = { ...defaultLimits, ...options.limits };
    this.#spawner = options.isolation.kind === "bubblewrap" ? new Spawner() : null;
    this.#script = runnerScript();
    this.#preparer = new Preparer(this.#limits.text);
  }

  /**
   * @throws RangeError if there is no such exercise.
   * @throws SandboxError if there is no verdict, and the submission is not to blame.
   */
  async grade({ exercise: slug, text, seed }: Submission): Promise<Graded> {
    const exercise = await loadExercise(slug);
    const { packed } = catalogued(slug);
    const { isolation } = this.#options;
    const began = performance.now();
    const graded = (verdict: Verdict): Graded => ({ verdict, isolation, took: performance.now() - began });
    const prepared = await this.#preparer.prepare(text, exercise.port);
    if (prepared.kind === "fault") return graded(unjudged(exercise, seed, prepared.fault));
    const { file } = exercise.port;
    const sandboxCode = { exercise: await exerciseScript(exercise), submission: prepared.script, file };
    const { outside } = prepared;
    const limits = { ...limitsOf(exercise, isolation.kind === "quickjs"), ...this.#options.limits };
    const request: JudgeRequest = {
      slug,
      ...(packed && { packed }),
      seed,
      sandboxCode,
      outside,
      limits,
    };
    const first = await this.#judge(request);
    // A busy machine inflates even CPU time, so a submission that timed out is retried with nothing else running. That way,
    // contention never costs a student points.
    const hasTime = performance.now() - began < limits.wall / 2;
    let judging = isCutShort(first) && hasTime ? await this.#judgeExclusively(request) : first;
    if (isCutShort(judging) && isMachineBusy()) {
      judging = await this.#judgeExclusively({ ...request, limits: forBusyMachine(limits) });
      if (isCutShort(judging))
        throw new SandboxError("The time ran out while the machine was busy with other work.");
    }
    const cut = isCutShort(judging) && { wasCutShort: true as const };
    // A project keeps the stages before the one that ran out of time. They are judged again, because their results count only
    // after the test for hidden state, which comes last.
    if (judging.kind === "overrun" && exercise.isStaged) {
      const timedOut = { check: judging.check, sentence: overrunText(judging.limit, limits) };
      judging = await this.#judge({ ...request, timedOut });
    }
    switch (judging.kind) {
      case "verdict":
        return { ...graded(judging.verdict), ...cut };
      case "overrun": {
        const sentence = overrunText(judging.limit, limits);
        return { ...graded(unjudged(exercise, seed, { kind: "takes too long", sentence })), ...cut };
      }
      case "no verdict":
        throw new SandboxError(judging.error);
    }
  }

  async #judge(request: JudgeRequest): Promise<JudgingResult> {
    while (this.#exclusive !== null) await this.#exclusive;
    this.#judgings++;
    return this.#judgeInSlot(request).finally(() => {
      if (--this.#judgings === 0) this.#allEnded.resolve();
    });
  }

  /** Waits until all other judging has finished, and lets none start in the meantime. */
  async #judgeExclusively(request: JudgeRequest): Promise<JudgingResult> {
    while (this.#exclusive !== null) await this.#exclusive;
    const alone = Promise.withResolvers<void>();
    this.#exclusive = alone.promise;
    this.#allEnded = Promise.withResolvers();
    if (this.#judgings > 0) await this.#allEnded.promise;
    return this.#judgeInSlot(request).finally(() => {
      this.#exclusive = null;
      alone.resolve();
    });
  }

  async #judgeInSlot(request: JudgeRequest): Promise<JudgingResult> {
    const slot = await this.#acquire();
    return slot.thread.judge(request).finally(() => this.#release(slot));
  }

  /** Stops all processes and threads. All calls to `grade` must have finished. */
  async close(): Promise<void> {
    this.#preparer.close();
    for (const { thread, pool } of this.#idle.splice(0)) {
      await thread.end();
      await pool?.close();
    }
    this.#spawner?.close();
  }

  async #acquire(): Promise<JudgingSlot> {
    const idle = this.#idle.pop();
    if (idle !== undefined) return idle;
    if (this.#slots >= (this.#options.jobs ?? 1))
      return new Promise((resolve) => this.#waiting.push(resolve));
    this.#slots++;
    return this.#slot(await this.#newPool());
  }

  #slot(pool: ChildPool | null): JudgingSlot {
    const { isolation } = this.#options;
    return { pool, thread: new JudgingThread({ isolation, pool }) };
  }

  #release(slot: JudgingSlot): void {
    const next = slot.thread.isAlive ? slot : this.#slot(slot.pool);
    const waiting = this.#waiting.shift();
    if (waiting === undefined) this.#idle.push(next);
    else waiting(next);
  }

  async #newPool(): Promise<ChildPool | null> {
    if (this.#spawner === null) return null;
    const { sandbox = "bubblewrap" } = this.#options;
    return new ChildPool(this.#spawner, { script: await this.#script, heap: this.#limits.heap, sandbox });
  }
}

function overrunText(limit: TimeLimit, limits: Limits): string {
  const seconds = limits[limit] / 1_000;
  return limit === "answering"
    ? `The solution takes more than ${seconds} seconds of processor time in total. A correct solution needs at most a tenth of that.`
    : `Judging did not finish within ${seconds} seconds${limit === "whole" ? " of processor time" : ""}: the solution is too slow, or has infinitely many states.`;
}

const isCutShort = (judging: JudgingResult): boolean =>
  judging.kind === "overrun" || (judging.kind === "verdict" && judging.wasStopped);

/** Whether this thread gets less than a third of a processor, while none of our own judging is in progress. */
function isMachineBusy(): boolean {
  const [began, before] = [performance.now(), process.threadCpuUsage()];
  const used = (): number =>
    Object.values(process.threadCpuUsage(before)).reduce((sum, part) => sum + part) / 1_000;
  while (used() < 100);
  return performance.now() - began > 300;
}

/** Processes that compete for the caches and the memory make each other's CPU time longer too. */
const forBusyMachine = (limits: Limits): Limits => ({
  ...limits,
  ...Object.fromEntries(
    (["call", "answering", "whole", "asleep", "wall"] as const).map((time) => [time, 4 * limits[time]]),
  ),
});

interface JudgingSlot {
  readonly thread: JudgingThread;
  readonly pool: ChildPool | null;
}
