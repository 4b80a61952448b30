/** etcd, a key-value store on Raft, and the way that Kubernetes uses it. */
export { type Kubernetes, type Program, type Running, controller, kubernetes } from "./kubernetes.ts";
export {
  type Message,
  type Question,
  type Answer,
  type Entry,
  type Store,
  type Change,
  type StoreCommand,
  type StoreResult,
  store,
  withEntry,
  members,
  type Clients,
  type Programs,
  type Etcd,
  etcd,
  watchEvery,
  ask,
  keepAlive,
} from "./node.ts";
export {
  type QuorumLostOptions,
  type PumpSpan,
  type QuorumLostSummary,
  quorumLostMoments,
  quorumLost,
  quorumLostBars,
} from "./quorum-lost.ts";
export {
  type StaleListOptions,
  type StaleListSummary,
  staleList,
  type Editors,
  type Spec,
  type Editor,
  editors,
  specOf,
} from "./stale-list.ts";
