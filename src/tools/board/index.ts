export { Adviser, type Advice } from "./advice.ts";
export { captionOf, replayCorrectly, type Replay } from "./captions.ts";
export { choicesIn, deliver, possibleMoves, type Choices } from "./choices.ts";
export { itemOf, offersIn, undeliverableIn, type BoardItem } from "./items.ts";
export { metersOf } from "./meters.ts";
export { historyOf } from "./history.ts";
export { withHintsFrom } from "../verify/script-playback.ts";
export { boardPlayback } from "./playback.ts";
export { narrate } from "../verify/moves.ts";
export { runOf, take, type BoardRun, attempt } from "./run.ts";
export {
  ballotsIn,
  boardSheet,
  lensOf,
  type BoardSheet,
  type SheetBallots,
  type SheetSetting,
} from "./sheet.ts";
export { firstTaps, tapsIn, withTap, isCopyOf, without } from "./taps.ts";
export { boardView, disksIn, layOutBoard, withPointer, type BoardView, type Pointer } from "./view.ts";
