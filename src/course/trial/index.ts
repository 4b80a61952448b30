export { cases, type Case, type CaseName, type Place } from "./night/cases.ts";
export type { Design, Check, Night, ShownNight } from "./night/design.ts";
export { playNight } from "./night/night.ts";
export { wrongStep, allRuns, trial, type Finding, type Findings, type Verdict } from "./notes/trial.ts";
export { quizVerdicts, whoGoesOn, phasesForEach } from "./notes/whole-systems.ts";
