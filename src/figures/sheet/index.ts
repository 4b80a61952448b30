export { drawSheet } from "./draw.ts";
export { voteSheet, type VoteSheetOptions } from "./figure.ts";
export { hiddenVotes, lateVote, rashProposal, type Voter } from "./broken-rules.ts";
export {
  compareSheetBallots,
  defaultLabel,
  historyOf,
  maxBallots,
  type Deed,
  type History,
} from "./history.ts";
export { boxHeights, layOutSheet } from "./layout.ts";
export { legendOf } from "./legend.ts";
export { listedLogLens } from "./log-lens.ts";
export { readLog, type LogPlace } from "./log.ts";
export { sheetStyle } from "./marks.ts";
export { observersSheet } from "./observer.ts";
export { isAt, type PbftRun } from "./pbft/events.ts";
export { pbftFigure, type TitledSheet } from "./pbft/figure.ts";
export { readPbft } from "./pbft/read.ts";
export type { PbftOffer, PbftSheet } from "./pbft/sheet.ts";
export { proposersSheet } from "./proposer.ts";
export {
  distinct,
  isProposersView,
  withBox,
  withColumn,
  type Box,
  type Column,
  type Sheet,
  type Slot,
} from "./sheet.ts";
export { drawTable, heightOf } from "./table.ts";
export { sheetText } from "./text.ts";
export { drawThumbnail } from "./thumbnail.ts";
export { describeApplied, describeBox, describeFoot, describeHead, describeSheet } from "./words.ts";
