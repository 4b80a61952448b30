export {
  type Message,
  type Notification,
  type Candidate,
  type CurrentEpoch,
  type NewEpoch,
  type AckEpoch,
  type NewLeader,
  type AckLeader,
  type CommitLeader,
  type Propose,
  type Ack,
  type Commit,
  type Ping,
  type Pong,
  type Request,
  type Transaction,
  type History,
  type Replica,
  type Decision,
  type Epoch,
  type Zxid,
  compareZxids,
} from "./messages.ts";
export { zab } from "./node.ts";
export { defaultRules } from "./rules.ts";
export {
  type Zab,
  type ProcessState,
  type AcceptedEpoch,
  type Role,
  type Looking,
  type Following,
  type Leading,
  type PersistentState,
  type Rules,
  type Configuration,
  type Timing,
} from "./vocabulary.ts";
export { logEventIn, sessionsOf, zabMonitoring } from "./observers.ts";
export { zabModel, type ZabBounds } from "./model.ts";
