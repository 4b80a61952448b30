export interface Solution {
  readonly slug: string;
  readonly file: string;
  /** The solution's source, if the grader's reader extracted it from the file, for example from a notebook. */
  readonly text?: string;
}

/**
 * `check` and `learn` read course files and hand-in files exactly as `grade` does. The grader builds on the judge, so the
 * command line passes its reader in.
 */
export interface GraderReader {
  /** Reads a course file, and adds its exercises to the catalogue. */
  loadCourseForLearners(file: string): Promise<{ readonly hiddenSolutions: readonly string[] }>;
  /** The solutions in a submission, which may be none. */
  solutionsIn(file: string): Promise<readonly Solution[]>;
  /** Whether the grader would take a file of this name for a solution. */
  isSolutionName(file: string): boolean;
}

/** Most checks need no reader, and the learner would wait for it to load. */
export type LoadGraderReader = () => Promise<GraderReader>;
