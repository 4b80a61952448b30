/** Self-study: judges solutions on the learner's own machine, and tracks their progress. */
export { check, ownLedger, ownModule } from "./own-module.ts";
export { checkedText, type OwnModule } from "./notebook-check.ts";
export { checkFile, type Checked, type CheckOptions } from "./check-exercise.ts";
export { noteProgress, ProgressError, readProgress } from "./progress.ts";
export { afterAttempt } from "./progress-record.ts";
export { screen, scrolledIn } from "./screen.ts";
export { advance, emptySession, type Happening, type Key, type Session, type Intent } from "./session.ts";
export { handedOut, isUntouched, layOut, reset, stubText, updateExercise } from "./stubs.ts";
export { solutionText } from "./reference-solutions.ts";
export { exercisesHere, solutionFile } from "./folders.ts";
export { migrateSolutions } from "./migrate-solutions.ts";
export { assertPasses } from "./assert-passes.ts";
export { nextToDo } from "./next-exercise.ts";
