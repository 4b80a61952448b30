/** The challenges that end the core lessons: a learner's design is measured, charted and attacked. */
export { attempt, type Attempt } from "./attempt.ts";
export { oneWriteFewer, quickRecovery, shortPause, unknownSpeed, type Challenge } from "./challenges.ts";
