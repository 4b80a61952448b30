export { conflictProblem, findConflictMarker } from "./conflict-marker.ts";
export { editDistance } from "./edit-distance.ts";
export { capitalise, formatCount, formatList, pluralise } from "./english.ts";
export { escapeHtml, escapeMarkdown, escapeRegExp, escapeXml, shellArgument } from "./escape.ts";
export {
  plotlyFigureIn,
  toChartJson,
  toPlotlyJson,
  tracesBeyondCartesian,
  withTitleObjects,
  type PlotlyJson,
} from "./plotly.ts";
export { isRecord } from "./record.ts";
export { frameLocations } from "./stack-trace.ts";
export { truncate, truncateToFit } from "./truncate.ts";
export { isOwnSpecifier, missingEntryPoint, upgradeHint, withUpgradeHint } from "./upgrade-hint.ts";
