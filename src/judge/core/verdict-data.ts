/** What a verdict consists of. Reports store it as JSON. */
import type { Finding } from "./exercise.ts";
import type { MisbehaviourKind } from "./subject.ts";

/** The result for one solution. */
export interface Verdict {
  readonly exercise: string;
  /** The same solution and seed always give the same verdict. */
  readonly seed: number;
  /** The rule that gave the points. Verdicts of release 0.6 and earlier have none. */
  readonly rule?: "needs";
  readonly points: number;
  readonly of: number;
  readonly cases: readonly CaseResult[];
  /** The result of a project's bonus stage, which does not affect the points. */
  readonly bonus?: CaseResult;
  /** The fault that disqualifies the solution, or null. */
  readonly disqualified: Fault | null;
  /** The planted bug that gives the same answers, or null. */
  readonly behavesLike: string | null;
  /** Sentences about things that cost no points. */
  readonly remarks?: readonly string[];
  /**
   * The safety violation, as a clause such as "two different values are chosen", or null if the judge found
   * none. A stored verdict may lack this field, or name a violation without a run that shows it.
   */
  readonly harm?: string | null;
  /** Only in a stored verdict of a course that had `scoring: own-work`: how it got its points, and what they were in that course. @internal */
  readonly ownWork?: { readonly explanation: string; readonly points: number; readonly of: number };
  /** How many different questions were asked. */
  readonly questions: number;
}

/** The result of one check of an exercise. */
export interface CaseResult {
  readonly name: string;
  readonly why: string;
  /** The points that the check is worth. */
  readonly of: number;
  /** The part of them that the solution has earned, from 0 to 1. Missing in verdicts of release 0.6 and earlier. */
  readonly credit?: number;
  /** If the check has passed but earns nothing: the checks of which one must pass too. */
  readonly needs?: readonly string[];
  /** The judge's weight, from which `of` follows. @internal */
  readonly weight?: number;
  /** @internal */
  readonly isBonus?: true;
  readonly outcome: Outcome;
  /** The name of the check to fix first, if this one probably fails for the same reason. */
  readonly followsFrom?: string;
  /** The number of the hint in the exercise's README that helps: 2 for "Hint 2". */
  readonly hint?: number;
}

/** Whether a check passed and, if it did not, why. */
export type Outcome =
  | { readonly kind: "passed" }
  /** The solution answered, and the answers are wrong. */
  | { readonly kind: "failed"; readonly finding: Finding }
  /** The solution gave no valid answer. */
  | { readonly kind: "misbehaved"; readonly fault: Fault }
  /** Skipped because of an earlier fault or, with `isJudgeError`, given up because the check itself threw an error. */
  | { readonly kind: "not run"; readonly because: string; readonly isJudgeError?: true };

/** Why a solution gave no valid answer, for example because it threw an exception. */
export interface Fault {
  readonly kind: MisbehaviourKind;
  readonly sentence: string;
  /** The lines of a program that reproduces it. */
  readonly calls?: readonly string[];
}
