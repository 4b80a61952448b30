import { coreSteps } from "../../judge/study/core-steps.ts";
import { formatCount } from "../../text/index.ts";
import type { ExerciseSummary, LessonSummary } from "../host/lessons.ts";

/** A selection of lessons and exercises for a given time budget. */
export interface CoursePath {
  readonly name: "evening" | "core" | "all";
  readonly time: string;
  /** What the path teaches. */
  readonly goal: string;
  /** What a learner can do at its end. It completes the sentence "You can now …". */
  readonly outcome: string;
  /** A sentence on what comes after it. */
  readonly onward: string;
  /** The slugs of its lessons and exercises, or null for the whole course except its extra practice. */
  readonly steps: readonly string[] | null;
}

/** Each path includes the previous one. */
export const coursePaths: readonly CoursePath[] = [
  {
    name: "evening",
    time: "One evening",
    goal: "Paxos",
    outcome:
      "explain why each rule of Paxos is needed, tell when a value is chosen, and prove that no other can be",
    onward: "The rest of the course adds crashes, duels, a replicated log, a faster path and nodes that lie.",
    steps: ["01-bmc-meeting", "02-single-decree"],
  },
  {
    name: "core",
    time: "The course",
    goal: "seven lessons, five exercises and a project",
    outcome:
      "prove Paxos safe and build it, take over a replicated log from a failed leader, and say what it costs to skip the leader or to tolerate a liar",
    onward: "The other lessons are optional, and “Raft and operations” is the best place to continue.",
    steps: coreSteps,
  },
  {
    name: "all",
    time: "Everything",
    goal: "all lessons and three projects",
    outcome:
      "choose a protocol for the faults that you expect, check a design before you trust it, and build a replicated store",
    onward: "To go further, write down a protocol from your own work, and check it with “paxoslab verify”.",
    steps: null,
  },
];

export const corePath = coursePaths[1]!;
export const wholeCourse = coursePaths.at(-1)!;

const lessonsAmong = (steps: CoursePath["steps"]): readonly string[] =>
  (steps ?? []).filter((slug) => lessonNumber(slug) !== "");

/** The core, and then the optional parts. Each lists the numbers of its lessons in reading order. */
const parts: Readonly<Record<string, readonly string[]>> = {
  "The course": lessonsAmong(corePath.steps).map(lessonNumber),
  "Optional: Raft and operations": ["10", "07", "07b", "06b", "10c", "06c"],
  "Optional: prove and build": ["02b", "03b", "05b", "12", "13"],
  "Optional: speed": ["04b", "06", "A2"],
  "Optional: other protocols": ["10a", "10b", "09b"],
  "Optional: real systems": ["11", "11b"],
  "Optional: background": ["00", "00b", "A1"],
};

type Named = Pick<LessonSummary, "slug">;

export interface CoursePart<Lesson> {
  /** Null in a folder of unrelated notebooks, which has one part in the order of its files. */
  readonly title: string | null;
  readonly lessons: readonly Lesson[];
}

/** Groups the lessons into the parts of the course. Those that an instructor has added come last. */
export function partsOf<Lesson extends Named>(lessons: readonly Lesson[]): readonly CoursePart<Lesson>[] {
  if (availablePaths(lessons).length === 0) return [{ title: null, lessons }];
  const numbered = (number: string) => lessons.filter(({ slug }) => lessonNumber(slug) === number);
  const known = Object.entries(parts).map(([title, numbers]) => ({
    title,
    lessons: numbers.flatMap(numbered),
  }));
  const added = lessons.filter((lesson) => !known.some((part) => part.lessons.includes(lesson)));
  return [...known, { title: "Other lessons", lessons: added }].filter((part) => part.lessons.length > 0);
}

export const inReadingOrder = <Lesson extends Named>(lessons: readonly Lesson[]): readonly Lesson[] =>
  partsOf(lessons).flatMap((part) => part.lessons);

/** The lessons before and after this one in its part of the course, whatever the learner has done. */
export function neighboursOf<Lesson extends Named>(
  slug: string,
  lessons: readonly Lesson[],
): { readonly previous: Lesson | undefined; readonly next: Lesson | undefined } {
  const isThis = (lesson: Lesson): boolean => lesson.slug === slug;
  const part = partsOf(lessons).find((one) => one.lessons.some(isThis))?.lessons ?? [];
  const index = part.findIndex(isThis);
  return { previous: part[index - 1], next: part[index + 1] };
}

type Listed = Pick<LessonSummary, "slug" | "minutes"> & {
  readonly exercises: readonly Pick<ExerciseSummary, "slug" | "minutes" | "isExtra">[];
};

/** The lessons on a path in reading order, each with only those exercises that are on the path. */
export function lessonsOnPath<Lesson extends Listed>(
  { steps }: CoursePath,
  lessons: readonly Lesson[],
): readonly Lesson[] {
  const isOnPath = ({ slug }: { readonly slug: string }): boolean => steps?.includes(slug) ?? true;
  return inReadingOrder(lessons)
    .filter(isOnPath)
    .map((lesson) => ({
      ...lesson,
      exercises: lesson.exercises.filter((exercise) => isOnPath(exercise) && !exercise.isExtra),
    }));
}

/**
 * The paths on offer: all of them, or none if any lesson on a path is missing, as it is in a folder of unrelated
 * notebooks. An exercise may be missing, because a course can replace a project with an exercise of its own.
 */
export function availablePaths(lessons: readonly Named[]): readonly CoursePath[] {
  const needed = lessonsAmong(corePath.steps);
  return needed.every((slug) => lessons.some((lesson) => lesson.slug === slug)) ? coursePaths : [];
}

/** The total study time of the lessons and their exercises. */
export const totalMinutes = (lessons: readonly Listed[]): number =>
  lessons
    .flatMap(({ minutes, exercises }) => [minutes ?? 0, ...exercises.map((one) => one.minutes)])
    .reduce((sum, one) => sum + one, 0);

/** A rounded duration, such as `2 hours`. */
export function formatStudyTime(minutes: number): string {
  if (minutes < 55) return formatCount(Math.max(1, Math.round(minutes)), "minute");
  if (minutes < 75) return "an hour";
  return minutes < 105 ? "90 minutes" : `${Math.round(minutes / 60)} hours`;
}

/** Marks a project in a list of exercises, and warns that it takes much longer than they do. */
export const projectLabel = (minutes: number): string => `Project, about ${formatStudyTime(minutes)}`;

/** The number that a slug starts with: `06`, `06b`, or `A1` for an appendix. Empty if it has none. */
export function lessonNumber(slug: string): string {
  const { digits, letter = "" } = /^(?<digits>\d+)(?<letter>[a-z](?![a-z]))?/.exec(slug)?.groups ?? {};
  if (digits === undefined) return /^a\d+(?=-)/.exec(slug)?.[0].toUpperCase() ?? "";
  return `${String(Number(digits)).padStart(2, "0")}${letter}`;
}
