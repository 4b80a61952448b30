/** The levels that have rounds: the liar of lesson 09, and the duel of lesson 04. */
export {
  isComplete,
  positionsAlong,
  sheetWithHint,
  solutionFrom,
  type Ending,
  type Game,
  type Position,
  type Round,
  type Tap,
} from "./game.ts";
export { pbftSheet } from "./liar/figures.ts";
export { movesOf, progressIn } from "./saved.ts";
