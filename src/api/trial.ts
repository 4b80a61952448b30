// Used by the course
export { allRuns, playNight, trial, whoGoesOn, wrongStep } from "../course/trial/index.ts";
