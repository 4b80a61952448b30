/** The lessons' scenes that sweep an experiment. The others are in `course/scenes`. */
export { cloudburstChart } from "./cloudburst.ts";
