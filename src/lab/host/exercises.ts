/** The types for exercises that the client and its host share. */

import type { Playback, PlotlyFigure } from "../../figures/index.ts";
import type { StageProgress } from "../../judge/core/index.ts";
import type { StageSummary } from "../../judge/study/ladder.ts";

export interface Exercise extends Task {
  readonly slug: string;
  readonly title: string;
  readonly minutes: number;
  /** The slug of the lesson that prepares for it. */
  readonly lesson: string;
  /** The task in Hinglish, if there is one. */
  readonly hinglish?: Task;
  /** Present for a project. */
  readonly stages?: readonly StageSummary[];
  /** The starter code. */
  readonly stub: string;
  /** The library's names that the editor offers to import. */
  readonly importable?: readonly Importable[];
  /** Whether the course is published without this reference solution. */
  readonly isReferenceHidden?: boolean;
  readonly solution: Solution;
  /** Earlier versions of the solution, newest first. */
  readonly attempts: readonly Attempt[];
  readonly progress: ExerciseProgress;
}

export interface Importable {
  readonly name: string;
  /** The entry point that exports it, such as `paxoslab/core`. */
  readonly module: string;
  readonly isType: boolean;
}

export interface Task {
  /** In Markdown. */
  readonly introduction: string;
  /** The requirements, in Markdown. */
  readonly contract: string;
  /** Ordered from the least to the most revealing. */
  readonly hints: readonly Hint[];
}

export interface Hint {
  readonly title: string;
  /** Markdown. */
  readonly text: string;
}

/** The learner's solution, which external editors may also change. */
export interface Solution {
  readonly text: string;
  /** A hash of the text, or null if nothing is stored yet and the text is the stub. */
  readonly revision: string | null;
  /** Where it is stored, for display. */
  readonly place: string;
  /** A version that was set aside, which the learner has yet to take or dismiss. */
  readonly other?: { readonly id: string; readonly text: string };
}

export interface Attempt {
  readonly name: string;
  /** ISO 8601. */
  readonly keptAt: string;
}

export interface ExerciseProgress {
  /** How many times the solution has been judged. */
  readonly attempts: number;
  /** The best score so far, out of `of` points. */
  readonly best: number;
  readonly of: number;
  /** ISO 8601; null until it passes for the first time. */
  readonly passedAt: string | null;
  /** The notice to show if a solution that once passed now fails because the exercise has since become stricter. */
  readonly stricter: string | null;
  /** The request for a new check, if the judge has become stricter since the last pass. */
  readonly recheck: string | null;
  /** The zero-based indexes of the opened hints, in the order of opening. */
  readonly hints: readonly number[];
}

/** The judge's report on a solution. */
export type CheckResult =
  | {
      readonly kind: "judged";
      readonly points: number;
      readonly of: number;
      readonly cases: readonly JudgedCase[];
      /** A project's bonus stage, which does not affect the points. */
      readonly bonus?: JudgedCase;
      /** General remarks, such as how the solution is unsafe or which known bug the solution resembles. */
      readonly remarks: readonly string[];
      /** The known bug that the solution resembles, such as "accepts without raising its promise". */
      readonly behavesLike: string | null;
      /** The solution's console output. */
      readonly printed: string;
      /** The chart of a replicated store that has passed every stage. */
      readonly scores?: PlotlyFigure;
      /** Says how to run a project that has passed as real processes. */
      readonly finale?: string;
    }
  /** The solution could not be judged; `sentence` says why. */
  | { readonly kind: "not judged"; readonly sentence: string; readonly printed: string };

/**
 * One line of the streamed response: each check as soon as it has been judged, then the full report. Only projects report
 * progress.
 */
export type CheckLine =
  | { readonly kind: "case"; readonly one: JudgedCase }
  | { readonly kind: "progress"; readonly progress: StageProgress }
  | ({ readonly kind: "end" } & CheckReply);

export interface CheckReply {
  readonly report: CheckResult;
  readonly progress: ExerciseProgress;
}

export interface JudgedCase {
  /** The expected behaviour, such as "refuses a prepare below its promise". */
  readonly name: string;
  readonly outcome: "passed" | "failed" | "not run";
  /** The failure message, or null if there is none. */
  readonly sentence: string | null;
  /** Why it matters; may be empty. */
  readonly why: string;
  /** The lines of a program that reproduces the failure. */
  readonly calls?: readonly string[];
  /** Whether this check's `calls` or `run` demonstrate a safety violation, which caps the solution's score. */
  readonly showsHarm?: boolean;
  /** In a project, the calls, replies and faults of the failing run. */
  readonly summary?: readonly string[];
  /** A failing run to step through. Null until all checks have been judged. */
  readonly run: Playback | null;
  /** The name of another check that probably fails for the same reason and shows the cause better. */
  readonly followsFrom: string | null;
  /** The zero-based index of a relevant hint, or null if none is known. */
  readonly hint: number | null;
}
