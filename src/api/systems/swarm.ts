// Used by the course
export { splitWorker, splitWorkerBars } from "../../course/systems/swarm/index.ts";
