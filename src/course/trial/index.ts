export { type CaseName, type Place } from "./system-design/cases.ts";
export type { Design } from "./system-design/design.ts";
export { playNight } from "./system-design/run.ts";
export { wrongStep, allRuns, trial } from "./notes/trial.ts";
export { whoGoesOn } from "./notes/failover.ts";
