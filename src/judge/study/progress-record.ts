import * as v from "valibot";
import { version } from "../../platform/runtime/browser.ts";

/** Only finite numbers are accepted, because `JSON.parse` reads `1e999` as Infinity, which would be written back as null. */
const number = v.pipe(v.number(), v.finite());

/** Bounds the stored number of hints, because `openedHints` allocates an array of that length. */
const maxHints = 1_000;

const ofExercise = v.object({
  /** How often it was judged after a change. */
  attempts: number,
  /** The best score so far, out of `of`. */
  best: number,
  of: number,
  /** ISO 8601; null until it passes for the first time. */
  passedAt: v.nullable(v.string()),
  /** The version of this package with which it last passed. Releases before 0.2.0 did not record it. */
  passedWith: v.optional(v.string()),
  /** How many hints were opened. */
  hints: v.pipe(number, v.maxValue(maxHints)),
  /**
   * The indexes of the opened hints, in the order in which they were opened. Earlier versions lack this field, because they
   * always opened hints in sequence.
   */
  openHints: v.optional(v.pipe(v.array(number), v.maxLength(maxHints))),
  solutionShown: v.boolean(),
});

const schema = v.object({ version: v.literal(1), exercises: v.record(v.string(), ofExercise) });
const textSchema = v.pipe(v.string(), v.parseJson(), schema);

/** A learner's progress, by exercise. */
export type Progress = v.InferOutput<typeof schema>;
export type ExerciseProgress = v.InferOutput<typeof ofExercise>;

export const noProgress: Progress = { version: 1, exercises: {} };
export const untouched: ExerciseProgress = {
  attempts: 0,
  best: 0,
  of: 0,
  passedAt: null,
  hints: 0,
  solutionShown: false,
};

/** Null if the text is not a valid progress record. */
export function parseProgress(text: string): Progress | null {
  const parsed = v.safeParse(textSchema, text);
  return parsed.success ? parsed.output : null;
}

/** Records one more check of a solution. */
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

/** The hints that were opened, counted from 0, in the order in which they were opened. */
export const openedHints = ({ hints, openHints }: ExerciseProgress): readonly number[] =>
  openHints ?? Array.from({ length: hints }, (_, nth) => nth);

/** Records that a hint was opened. */
export function withHint(before: ExerciseProgress, nth: number): ExerciseProgress {
  const openHints = [...new Set([...openedHints(before), nth])];
  return { ...before, hints: openHints.length, openHints };
}
