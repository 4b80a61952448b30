/** The lessons' scenes that sweep an experiment. The others are in `course/scenes`. */
export { absenceChart } from "./absences.ts";
export { cloudburstChart } from "./cloudburst.ts";
export { contentionChart } from "./contention.ts";
