/** The levels that have rounds: the liar of lesson 09, and the duel of lesson 04. */
export {
  isComplete,
  positionsAlong,
  solutionFrom,
  type Game,
  type Position,
  type Round,
  type Tap,
} from "./game.ts";
