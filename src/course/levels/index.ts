/** The levels, in which the learner is the network and breaks a faulty protocol. */
export { levels, levelNumbered, type Level } from "./catalogue.ts";
export { level } from "./still.ts";
export type { Puzzle } from "./puzzle.ts";
