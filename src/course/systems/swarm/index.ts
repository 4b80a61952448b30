/**
 * Docker's swarm mode: managers replicate the desired state with Raft, and workers run their latest
 * assignment.
 */
export { assigned } from "./node.ts";
export { splitWorker, splitWorkerBars, splitWorkerMoments } from "./split-worker.ts";
