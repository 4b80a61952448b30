/** What browser code needs in order to render cell outputs. */
export { plotlyMime } from "./plotly.ts";
export { addTableControls, tableIn } from "./table-controls.ts";
