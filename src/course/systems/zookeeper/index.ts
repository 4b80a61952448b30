/**
 * ZooKeeper: a tree of small data nodes, replicated by Zab (Hunt, Konar, Junqueira and Reed, *ZooKeeper*,
 * 2010).
 */
export {
  type Message,
  type Question,
  type Answer,
  type Znode,
  type Znodes,
  type ZnodeCommand,
  type ZnodeResult,
  znodes,
  ownersIn,
  sequenceOf,
  servers,
  type Clients,
  type ZooKeeper,
  ensemble,
  serverOf,
  ask,
  ping,
  type Connections,
  type WatchRules,
  watchOnce,
  serverFront,
} from "./node.ts";
export {
  type WatchingOptions,
  type WatchingSummary,
  watchedConfiguration,
  type Configuration,
  type Read,
  followers,
} from "./watching.ts";
