/** etcd, a key-value store on Raft, and the way that Kubernetes uses it. */
export { type Kubernetes, controller, kubernetes } from "./kubernetes.ts";
export { store, type Etcd, etcd } from "./node.ts";
export { quorumLostMoments, quorumLost, quorumLostBars } from "./quorum-lost.ts";
export { staleList } from "./stale-list.ts";
