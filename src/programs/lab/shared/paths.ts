import { formatCount } from "../../../text/index.ts";
import type { LessonSummary } from "../host/lessons.ts";

/** A selection of lessons and exercises for a given time budget. */
export interface CoursePath {
  readonly name: "evening" | "week" | "all";
  readonly time: string;
  /** What the path teaches. */
  readonly goal: string;
  /** The slugs of its lessons and exercises, or null for the whole course. */
  readonly steps: readonly string[] | null;
}

/** Each path includes the previous one. */
export const coursePaths: readonly CoursePath[] = [
  {
    name: "evening",
    time: "One evening",
    goal: "Paxos",
    steps: ["01-bmc-meeting", "02-single-decree", "acceptor"],
  },
  {
    name: "week",
    time: "A week",
    goal: "Paxos, Raft and leases",
    steps: [
      "00-welcome",
      "ballots",
      "01-bmc-meeting",
      "quorum",
      "02-single-decree",
      "acceptor",
      "proposer",
      "03-failures",
      "04-duels",
      "04b-how-long-to-wait",
      "05-multi-paxos",
      "leader",
      "07b-reads",
      "lease",
      "10-relatives",
      "commit-rule",
    ],
  },
  { name: "all", time: "Everything", goal: "the whole course", steps: null },
];

export const wholeCourse = coursePaths.at(-1)!;

type Listed = Pick<LessonSummary, "slug" | "minutes"> & {
  readonly exercises: readonly { readonly slug: string; readonly minutes: number }[];
};

/** The lessons on a path, each with only those exercises that are on the path. */
export function lessonsOnPath<Lesson extends Listed>(
  { steps }: CoursePath,
  lessons: readonly Lesson[],
): readonly Lesson[] {
  if (steps === null) return lessons;
  return lessons
    .filter(({ slug }) => steps.includes(slug))
    .map((lesson) => ({ ...lesson, exercises: lesson.exercises.filter(({ slug }) => steps.includes(slug)) }));
}

/**
 * The paths on offer: all of them, or none if any lesson or exercise on a path is missing, as it is in a folder of
 * unrelated notebooks.
 */
export function availablePaths(lessons: readonly Listed[]): readonly CoursePath[] {
  const here = new Set(lessons.flatMap(({ slug, exercises }) => [slug, ...exercises.map((one) => one.slug)]));
  const isHere = ({ steps }: CoursePath): boolean => steps?.every((slug) => here.has(slug)) ?? true;
  return coursePaths.every(isHere) ? coursePaths : [];
}

/** The total study time of the lessons and their exercises. */
export const totalMinutes = (lessons: readonly Listed[]): number =>
  lessons
    .flatMap(({ minutes, exercises }) => [minutes ?? 0, ...exercises.map((one) => one.minutes)])
    .reduce((sum, one) => sum + one, 0);

/** A rounded duration, such as `2 hours`. */
export function formatStudyTime(minutes: number): string {
  if (minutes < 55) return formatCount(Math.max(1, Math.round(minutes)), "minute");
  const hours = Math.round(minutes / 60);
  return hours === 1 ? "an hour" : `${hours} hours`;
}

/** The number that a slug starts with: `06`, `06b`, or `A1` for an appendix. Empty if it has none. */
export function lessonNumber(slug: string): string {
  const { digits, letter = "" } = /^(?<digits>\d+)(?<letter>[a-z](?![a-z]))?/.exec(slug)?.groups ?? {};
  if (digits === undefined) return /^a\d+(?=-)/.exec(slug)?.[0].toUpperCase() ?? "";
  return `${String(Number(digits)).padStart(2, "0")}${letter}`;
}
