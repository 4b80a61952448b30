// Used by the course
export { allRuns, phasesForEach, playNight, trial, whoGoesOn, wrongStep } from "../course/trial/index.ts";

export * from "./compat/trial.ts";
