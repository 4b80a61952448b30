/** What the page and its host say to each other of exercises. Types only: both sides import them. */

import type { Playback } from "../../../course/figures/index.ts";

export interface Exercise extends Task {
  readonly slug: string;
  readonly title: string;
  readonly minutes: number;
  /** The lesson that leads up to it. */
  readonly lesson: string;
  /** The task in Hinglish, if there is one. */
  readonly hinglish?: Task;
  /** What the learner begins with. */
  readonly stub: string;
  /** The course is published without the reference solution. */
  readonly isReferenceHidden?: boolean;
  readonly solution: Solution;
  /** Texts kept before they were replaced, the latest first. */
  readonly attempts: readonly Attempt[];
  readonly progress: ExerciseProgress;
}

export interface Task {
  /** What it is about, as markdown. */
  readonly introduction: string;
  /** What must hold, as markdown. */
  readonly contract: string;
  /** The gentlest first. */
  readonly hints: readonly Hint[];
}

export interface Hint {
  readonly title: string;
  /** Markdown. */
  readonly text: string;
}

/** The learner's solution, which other programs may change as well. */
export interface Solution {
  readonly text: string;
  /** Changes with the text; null while the text is only the stub, kept nowhere. */
  readonly revision: string | null;
  /** Where it is kept, in words. */
  readonly place: string;
}

export interface Attempt {
  readonly name: string;
  /** ISO 8601. */
  readonly keptAt: string;
}

export interface ExerciseProgress {
  /** How often it was judged. */
  readonly attempts: number;
  /** The most points so far, of how many. */
  readonly best: number;
  readonly of: number;
  /** ISO 8601; null until it passes for the first time. */
  readonly passedAt: string | null;
  /** What to say if it does not pass, and did so before an update. */
  readonly stricter: string | null;
  /** The hints that were opened, counted from 0, in the order in which they were opened. */
  readonly hints: readonly number[];
}

/** What the judge says of a solution. */
export type CheckResult =
  | {
      readonly kind: "judged";
      readonly points: number;
      readonly of: number;
      readonly cases: readonly JudgedCase[];
      /** Sentences about the whole: why there are no points, what it behaves like, what is good to know. */
      readonly remarks: readonly string[];
      /** The planted mistake that it behaves like, such as "accepts without raising its promise". */
      readonly behavesLike: string | null;
      /** What the module printed. */
      readonly printed: string;
    }
  /** There is no verdict, for the reason given in a sentence. */
  | { readonly kind: "not judged"; readonly sentence: string; readonly printed: string };

/** A line of the answer to a check: each case as soon as it is judged, and then all. */
export type CheckLine =
  | { readonly kind: "case"; readonly one: JudgedCase }
  | ({ readonly kind: "end" } & CheckReply);

export interface CheckReply {
  readonly report: CheckResult;
  readonly progress: ExerciseProgress;
}

export interface JudgedCase {
  /** What a correct solution does: "refuses a prepare below its promise". */
  readonly name: string;
  readonly outcome: "passed" | "failed" | "not run";
  /** What is wrong; null if nothing is. */
  readonly sentence: string | null;
  /** Why it matters; may be empty. */
  readonly why: string;
  /** The lines of a program that reproduces the failure. */
  readonly calls?: readonly string[];
  /** Its calls or its run show the safety violation that caps the score. */
  readonly showsHarm?: boolean;
  /** A run that goes wrong, to step through; null until all cases are judged. */
  readonly run: Playback | null;
  /** The name of the case that shows the cause, if this one probably fails for the same reason. */
  readonly followsFrom: string | null;
  /** Which hint helps with it, counted from 0; null if none is known to. */
  readonly hint: number | null;
}
