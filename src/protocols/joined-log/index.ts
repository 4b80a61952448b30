/**
 * Read the files in this order: vocabulary, parts (the roles and the glue between them), acceptor, candidate, leader,
 * node.
 */
export { joinedLog, type JoinedConfiguration } from "./node.ts";
export {
  type Parts,
  type LeaderPart,
  type ReplicaPart,
  type ReplicaStep,
  courseParts,
  type Memory,
  type Recovered,
  type Joints,
  defaultJoints,
} from "./parts.ts";
export type { JoinedLog, Disk, ReplicaState, Campaign } from "./vocabulary.ts";
