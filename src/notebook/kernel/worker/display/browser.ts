/** What pages need in order to draw the outputs of cells. */
export { plotlyMime, tracesBeyondCartesian, withTitleObjects } from "./plotly.ts";
export { addTableControls, tableIn } from "./table-controls.ts";
