/** Self-study: judges solutions on the learner's own machine, and tracks their progress. */
export { check, ownLedger, ownModule } from "./own-module.ts";
export { checkedText, type OwnLedger, type OwnModule } from "./notebook-check.ts";
export {
  checkFile,
  prepareChecker,
  type Checked,
  type CheckOptions,
  type PreparedChecker,
} from "./check-exercise.ts";
export { noteProgress, ProgressError, progressFile, readProgress } from "./progress.ts";
export { afterAttempt, type Progress } from "./progress-record.ts";
export { screen, scrolledIn, type Terminal } from "./screen.ts";
export { advance, emptySession, type Happening, type Key, type Session, type Wish } from "./session.ts";
export { handedOut, isUntouched, keepAttempt, layOut, reset, stubText, updateExercise } from "./stubs.ts";
export { solutionText } from "./reference-solutions.ts";
export { hintsOf } from "./hints.ts";
export { lineOfMessage, type MessageLines } from "./solution-runner.ts";
export { exercisesFolder, exercisesHere, solutionFile } from "./folders.ts";
export { learnersPath, migrateSolutions } from "./migrate-solutions.ts";
export { assertPasses } from "./assert-passes.ts";
export { nextToDo } from "./next-exercise.ts";
