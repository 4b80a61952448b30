/* In the order in which to read it: vocabulary; parts, and the joints where they meet; acceptor, candidate, leader; node. */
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
  soundJoints,
} from "./parts.ts";
export type {
  JoinedLog,
  Disk,
  ReplicaState,
  LogNode,
  Campaign,
  Report,
  Leading,
  Message,
  LogStepResult,
} from "./vocabulary.ts";
