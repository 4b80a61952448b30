/** Figures of runs as plain data, and `show` to display them in any host. */
export { blockTree } from "./block-tree/index.ts";
export { chamberFigure } from "./chamber/index.ts";
export {
  type ExplorerData,
  type NodeCondition,
  type ExplorerMessage,
  type ExplorerState,
  type ExplorerEvent,
  explorerPlayback,
} from "./explorer.ts";
export type {
  Figure,
  PlotlyFigure,
  SpaceTimeFigure,
  TimelineFigure,
  LogFigure,
  SheetFigure,
  TreeFigure,
  TableFigure,
  Cell,
} from "./figure.ts";
export { historyTimeline, type HistoryOptions } from "./history/index.ts";
export { type KnobRange, knob, type Knob, type KnobValue, type KnobValues } from "./knobs/index.ts";
export { fastPaxosLabels } from "./labels.ts";
export {
  logFigure,
  type LogReader,
  type LogOnDisk,
  type LogEntry,
  type LogOptions,
  type SlotSpan,
  type Moment,
  type LogTerms,
  raftLogTerms,
} from "./log/index.ts";
export {
  flightsOf,
  type Flight,
  type FlightEnd,
  paxosRoles,
  type MessageRole,
  type MessageRoles,
  type Phase,
} from "./messages.ts";
export {
  spaceTimeHtml,
  type MimeBundle,
  mimeBundle,
  plotlyHtml,
  displayOf,
  withDisplay,
  tableText,
  embeddedScript,
  installedText,
} from "./mime.ts";
export { type ClusterRecord, clusterTimeline } from "./plotly/cluster-timeline.ts";
export {
  type CurvesOptions,
  type TimesToDecide,
  timeToDecide,
  undecidedSuffix,
  readableTicks,
} from "./plotly/decision-curves.ts";
export { commonMembers } from "./plotly/common-members.ts";
export { type MessageChartOptions, messagesByKind } from "./plotly/messages-by-kind.ts";
export { alarmTimeline, latencyHistogram } from "./plotly/monitoring.ts";
export { type Scores, scoresChart, scoresTable } from "./plotly/scores.ts";
export { type Span, type SpanMark, type SpansOptions, spanChart } from "./plotly/spans.ts";
export { findHost, show, type ShowOptions, type Host } from "./show.ts";
export { spaceTime, type SpaceTimeOptions } from "./space-time/index.ts";
export { table } from "./table.ts";
export {
  shortened,
  defaultLabels,
  type Words,
  kindOf,
  percentile,
  isBallot,
  nameIn,
  valueIn,
  formatValue,
  labelsFromPhrases,
} from "./words.ts";
export type {
  Playback,
  Situation,
  Ending,
  Move,
  Fact,
  BrokenRule,
  Debug,
  Strike,
  Refusal,
  DrawnFact,
  NodePicture,
} from "./playback/data.ts";
export { diagramMime, type Diagram, tipStyle } from "./diagram.ts";
export { describeChanges, describeResult } from "./space-time/changes.ts";
export { type Milestone, viewOf } from "./space-time/view.ts";
export { formatKnob, valueOf, knobMime, type Rerun } from "./knobs/knob.ts";
export { allStyles } from "./all-styles.ts";
export { style, themeInShadow } from "./styles.ts";
export { judgedStyle, runsStyle, verdictStyle } from "./verdict-style.ts";
export { drawSteps } from "./space-time/by-steps.ts";
export {
  applyChanges,
  childrenOf,
  expandTrees,
  formatTree,
  isSameTree,
  type Tree,
} from "./playback/trees.ts";
export { wrapText } from "./space-time/svg.ts";
export { playbackHtml, playbackText } from "./playback/html.ts";
export type { HistoryFault } from "./history/view.ts";
export {
  type Listing,
  type Method,
  sheetAt,
  storedSheets,
  type StoredSheets,
  type CodeLine,
  type Handling,
} from "./playback/listing.ts";
export { votesAt } from "./playback/votes.ts";
export { changesIn, describeChange, formatCard } from "./playback/changes.ts";
export { voteSheet, type VoteSheetOptions } from "./sheet/index.ts";
export { withPicture, ifItFits, pictureIn, faceOf } from "./playback/pictures.ts";
export { imageHtml } from "./still/image.ts";
export { stillStageHtml, stillStageRoom } from "./still/stage.ts";
export {
  neutralInk,
  styleIndices,
  lineStyle,
  translucent,
  lightTheme,
  okabeIto,
  seriesStyle,
} from "./palette.ts";
export { chart, withNote, panels } from "./plotly/chart.ts";
export { valuesIn } from "./playback/values.ts";
export { fieldsOf, isNarratedStart, cardOf, type NodeSnapshot } from "./playback/cards.ts";
export { colourIndex, hueAmong } from "./hues.ts";
