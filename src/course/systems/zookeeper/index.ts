/**
 * ZooKeeper: a tree of small data nodes, replicated by Zab (Hunt, Konar, Junqueira and Reed, *ZooKeeper*,
 * 2010).
 */
export { znodes, type WatchRules } from "./node.ts";
export { watchedConfiguration } from "./watching.ts";
