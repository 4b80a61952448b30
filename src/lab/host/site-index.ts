import type { Scale } from "../../judge/core/index.ts";
import type { Course, ExerciseSummary, LessonSummary } from "./lessons.ts";

/** What `paxoslab site` writes into `course.json`. */
export interface SiteIndex extends Pick<Course, "plan"> {
  readonly lessons: readonly (Pick<LessonSummary, "slug" | "title" | "summary" | "minutes"> & {
    /** The slugs of the lessons that this one took sections from. */
    readonly origins: readonly string[];
    /** Identifies this version of the lesson, so that the start page has to load only the lessons that have changed. */
    readonly digest: string;
  })[];
  readonly exercises: readonly (Omit<ExerciseSummary, "state" | "workedAt"> & {
    /** Empty for a custom exercise. */
    readonly lesson: string;
    readonly scale?: Scale;
  })[];
}

/** The file with the bundled judge of a custom exercise. */
export const customJudgeFile = (slug: string): string => `exercises/${slug}/judge.js`;

/** The file with a lesson's stored outputs. */
export const storedOutputsFile = (slug: string): string => `notebooks/${slug}.outputs.json`;
export const slidesFile = (slug: string): string => `notebooks/${slug}.slides.json`;

/** The file with the type declarations for the in-browser compiler: their contents by path. */
export const declarationsFile = "declarations.json";

/** The file with the review questions. */
export const reviewQuestionsFile = "old-questions.json";

/** The file with the search index. */
export const searchFile = "search.json";
