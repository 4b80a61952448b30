import * as v from "valibot";
import { version } from "../../notebook/runtime/version.ts";

/** JSON reads `1e999` as Infinity, and would write that back as null. */
const number = v.pipe(v.number(), v.finite());

/** A list of this length is built from the number of hints. */
const maxHints = 1_000;

const ofExercise = v.object({
  /** How often it was judged after a change. */
  attempts: number,
  /** The most points so far, of how many. */
  best: number,
  of: number,
  /** ISO 8601; null until it passes for the first time. */
  passedAt: v.nullable(v.string()),
  /** The version of this package that let it pass last. Releases before 0.2.0 do not say it. */
  passedWith: v.optional(v.string()),
  /** How many hints were opened. */
  hints: v.pipe(number, v.maxValue(maxHints)),
  /** Which ones, counted from 0, in the order in which they were opened. Earlier versions open them one after the other. */
  openHints: v.optional(v.pipe(v.array(number), v.maxLength(maxHints))),
  solutionShown: v.boolean(),
});

const schema = v.object({ version: v.literal(1), exercises: v.record(v.string(), ofExercise) });
const textSchema = v.pipe(v.string(), v.parseJson(), schema);

/** How far somebody has come, by exercise. */
export type Progress = v.InferOutput<typeof schema>;
export type ExerciseProgress = v.InferOutput<typeof ofExercise>;

/** Where a record goes that nobody can read, beside the one that begins anew. */
export const unreadableProgress = "progress.json.unreadable";

export const noProgress: Progress = { version: 1, exercises: {} };
export const untouched: ExerciseProgress = {
  attempts: 0,
  best: 0,
  of: 0,
  passedAt: null,
  hints: 0,
  solutionShown: false,
};

/** Null if the text is no record of progress. */
export function parseProgress(text: string): Progress | null {
  const parsed = v.safeParse(textSchema, text);
  return parsed.success ? parsed.output : null;
}

/** What is known after one more look at a solution. */
export function afterAttempt(
  before: ExerciseProgress,
  { points, of }: { readonly points: number; readonly of: number },
  now: Date,
): ExerciseProgress {
  const passes = points === of;
  return {
    ...before,
    attempts: before.attempts + 1,
    best: Math.max(before.best, points),
    of,
    passedAt: before.passedAt ?? (passes ? now.toISOString() : null),
    ...(passes && { passedWith: version }),
  };
}

/** For those whose solution does not pass, but did so before an update. Null for all others. */
export const stricterTaskNotice = ({ passedAt, passedWith }: ExerciseProgress): string | null =>
  passedAt === null || passedWith === version
    ? null
    : "You have passed this exercise with an earlier version of the course. If your solution is the same, the task is stricter since you passed.";

/** The hints that were opened, counted from 0, in the order in which they were opened. */
export const openedHints = ({ hints, openHints }: ExerciseProgress): readonly number[] =>
  openHints ?? Array.from({ length: hints }, (_, nth) => nth);

/** What is known after a hint was opened. */
export function withHint(before: ExerciseProgress, nth: number): ExerciseProgress {
  const openHints = [...new Set([...openedHints(before), nth])];
  return { ...before, hints: openHints.length, openHints };
}
