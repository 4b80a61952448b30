export { cases, type Case, type CaseName, type Place } from "./system-design/cases.ts";
export type { Design, Check, Night, ShownNight } from "./system-design/design.ts";
export { playNight } from "./system-design/run.ts";
export { wrongStep, allRuns, trial, type Finding, type Findings, type Verdict } from "./notes/trial.ts";
export { whoGoesOn } from "./notes/failover.ts";
