export { Adviser, type Advice } from "./advice.ts";
export { choicesIn, deliver, type Broadcast, type Choices } from "./choices.ts";
export { levelNumbered, levels, type Level } from "./levels/catalogue.ts";
export type { Puzzle } from "./levels/puzzle.ts";
export { boardPlayback, lanesOf, narrate, replayCorrectly } from "./playback.ts";
export { possibleMoves, runOf, type BoardRun } from "./run.ts";
export { level } from "./still.ts";
