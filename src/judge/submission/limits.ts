import { stepLimits } from "../../engine/check/index.ts";

/**
 * The resource limits of a submission, which is stopped with a message if it exceeds one. An endless loop hits the step
 * budget first (`inside/answering.ts`), so these time limits catch only what cannot be counted, such as a backtracking
 * regular expression. Most are CPU time, because wall-clock time also passes while a busy machine runs something else.
 */
export interface Limits {
  /** The processor time for one answer, or for loading the module, in milliseconds. */
  readonly call: number;
  /**
   * The processor time for all answers of one process together, in milliseconds. It must outlast the total step budget,
   * which takes 20 seconds on a slow machine, or chance would decide which of the two limits stops a submission.
   */
  readonly answering: number;
  /** The judge's own processor time for the submission, in milliseconds. */
  readonly whole: number;
  /** How long a call may use no CPU time at all before the submission is considered idle, in milliseconds. */
  readonly asleep: number;
  /** The wall-clock limit for the whole submission, in milliseconds. It is far more than a busy machine needs. */
  readonly wall: number;
  /**
   * The size of the JavaScript heap in megabytes. Memory outside it, such as array buffers, may be twice as
   * large.
   */
  readonly heap: number;
  /** The size of one answer in bytes. The largest correct one, the capstone's disk state, needs a quarter of it. */
  readonly answer: number;
  /** The number of distinct calls that the judge may make. A correct solution needs a tenth of it. */
  readonly questions: number;
  /** The length of the source text in characters. */
  readonly text: number;
}

/** The question that runs thousands of a project's steps. Any other has no more time than one step. */
export const searchCall = "search";

/**
 * The `call` and `asleep` limits for the next call. A submission that has timed out will probably do so again, so its
 * limits are halved after the first timeout and again after the second.
 */
export function timesForAnswer(
  { call, asleep }: Limits,
  unanswered: number,
  isSearch: boolean,
): Pick<Limits, "call" | "asleep"> {
  const part = 1 / 2 ** Math.min(unanswered, 2);
  return {
    call: Math.min(call, isSearch ? Infinity : stepLimits.seconds * 1_000) * part,
    asleep: asleep * part,
  };
}

export const defaultLimits: Limits = {
  call: 2_000,
  answering: 60_000,
  whole: 30_000,
  asleep: 10_000,
  wall: 1_200_000,
  heap: 96,
  answer: 262_144,
  questions: 20_000,
  text: 65_536,
};

/**
 * A project's search makes up to two million calls, and a solution may be ten times as slow as the reference without
 * being wrong. The budgets of scenarios and searches already bound the number of questions.
 */
const projectLimits: Limits = {
  ...defaultLimits,
  call: 60_000,
  answering: 700_000,
  whole: 300_000,
  wall: 7_200_000,
  // The result of a step is limited in characters, each of which may take three bytes.
  answer: 3 * stepLimits.bytes + 1_024,
  questions: Infinity,
};

/** QuickJS runs the same search, so that the score is the same. It is slower, and its time counts as the judge's own. */
const projectLimitsInQuickJs: Limits = { ...projectLimits, call: 300_000, whole: 3_000_000 };

export function limitsOf({ isStaged }: { readonly isStaged?: true }, isQuickJs = false): Limits {
  if (isStaged !== true) return defaultLimits;
  return isQuickJs ? projectLimitsInQuickJs : projectLimits;
}
