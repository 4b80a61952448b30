import { formatCount } from "../../../text/index.ts";
import type { ExerciseSummary, LessonSummary } from "../host/lessons.ts";

/** A selection of lessons and exercises for a given time budget. */
export interface CoursePath {
  readonly name: "evening" | "week" | "all";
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
      "explain why each rule of Paxos is needed, tell when a value is chosen, and break an implementation that omits a rule",
    onward:
      "The next path takes you from one value to a replicated log, through crashes, Multi-Paxos and Raft.",
    steps: ["01-bmc-meeting", "02-single-decree"],
  },
  {
    name: "week",
    time: "A week",
    goal: "Paxos, Raft and two projects",
    outcome:
      "write a Paxos server that survives crashes and rival proposers, and follow a change of leader in Multi-Paxos or Raft",
    onward:
      "The rest of the course adds reads, reconfiguration, Byzantine faults and real systems, and ends with a replicated store of your own.",
    steps: [
      "01-bmc-meeting",
      "02-single-decree",
      "acceptor",
      "03-failures",
      "kv-server",
      "04-duels",
      "04b-how-long-to-wait",
      "paxos-server",
      "05-multi-paxos",
      "10-relatives",
      "commit-rule",
    ],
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

export const wholeCourse = coursePaths.at(-1)!;

type Listed = Pick<LessonSummary, "slug" | "minutes"> & {
  readonly exercises: readonly Pick<ExerciseSummary, "slug" | "minutes" | "isExtra">[];
};

/** The lessons on a path, each with only those exercises that are on the path. */
export function lessonsOnPath<Lesson extends Listed>(
  { steps }: CoursePath,
  lessons: readonly Lesson[],
): readonly Lesson[] {
  const isOnPath = ({ slug }: { readonly slug: string }): boolean => steps?.includes(slug) ?? true;
  return lessons.filter(isOnPath).map((lesson) => ({
    ...lesson,
    exercises: lesson.exercises.filter((exercise) => isOnPath(exercise) && !exercise.isExtra),
  }));
}

/**
 * The paths on offer: all of them, or none if any lesson on a path is missing, as it is in a folder of unrelated
 * notebooks. An exercise may be missing, because a course can replace a project with an exercise of its own.
 */
export function availablePaths(lessons: readonly Listed[]): readonly CoursePath[] {
  const needed = coursePaths.flatMap(({ steps }) => steps ?? []).filter((slug) => lessonNumber(slug) !== "");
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
