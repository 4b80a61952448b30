// Used by the course
export { quorumLost, quorumLostBars, staleList } from "../../course/systems/etcd/index.ts";
