export { canEnd, momentIn, solutionOf, undone, type Beat, type Moment, type Mood } from "./beat.ts";
export { beatFor, challenges, dareIn, fragmentFor, type Challenge, type Dare } from "./challenge.ts";
export { defeatOf } from "./defeat.ts";
export { factsOf, type Position, type Tap } from "./position.ts";
export { movesToSave, resumed } from "./saved.ts";
export { attackOn, beatsBefore, briefingOn, sandbags, testOf } from "./script.ts";
export { colabasView, finalSheet, sheetInPlay, underOwnRules } from "./sheet.ts";
export { plans } from "../vote/protocol.ts";
