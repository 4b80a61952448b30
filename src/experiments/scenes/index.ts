/** The lessons' scenes that sweep an experiment. The others are in `course/scenes`. */
export { absenceChart } from "./absences.ts";
export { cloudburstChart } from "./cloudburst.ts";
export { contentionChart } from "./contention.ts";
export { downtimeChart } from "./downtime.ts";
export { timeoutChart } from "./timeouts.ts";
