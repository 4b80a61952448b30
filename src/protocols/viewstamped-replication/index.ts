export type { ClientCommand, Execute, Executed, Session } from "../core/index.ts";
export type {
  ViewNumber,
  OpNumber,
  Message,
  Request,
  Prepare,
  PrepareOk,
  Commit,
  StartViewChange,
  DoViewChange,
  StartView,
  Recovery,
  RecoveryResponse,
  GetState,
  NewState,
  History,
  Application,
  Decision,
} from "./messages.ts";
export { viewstampedReplication, blank } from "./node.ts";
export { defaultRules, execute } from "./rules.ts";
export {
  type ViewstampedReplication,
  type ReplicaState,
  type Status,
  type Normal,
  type Primary,
  type ViewChange,
  type Recovering,
  type PersistentState,
  type Rules,
  type RecoveryQuestion,
  type Configuration,
  type Timing,
  type Settings,
  type NodeSettings,
  type StepResult,
  type Action,
  primaryOf,
  sendToOthers,
  send,
  viewChangeTimer,
  heartbeatTimer,
} from "./vocabulary.ts";
export { replicationMessages, replicationPhrases } from "./phrases.ts";
export { logEventIn, sessionsOf, replicationMonitoring } from "./observers.ts";
export { replicationModel, type ReplicationBounds } from "./model.ts";
