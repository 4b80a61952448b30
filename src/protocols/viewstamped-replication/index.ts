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
export { viewstampedReplication } from "./node.ts";
export { defaultRules } from "./rules.ts";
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
} from "./vocabulary.ts";
export { logEventIn, sessionsOf, replicationMonitoring } from "./observers.ts";
export { replicationModel, type ReplicationBounds } from "./model.ts";
