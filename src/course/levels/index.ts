/** The levels, in which the learner is the network and breaks a faulty protocol. */
export {
  allLevels,
  gameLevelNumbered,
  levels,
  levelNumbered,
  type GameLevel,
  type Level,
  type Listed,
} from "./catalogue.ts";
export { labUrl, level } from "./still.ts";
export type { Puzzle } from "./puzzle.ts";
