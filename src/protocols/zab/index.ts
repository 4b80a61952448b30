export type { ClientCommand, Execute, Executed, Session } from "../core/index.ts";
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
  noZxid,
  formatZxid,
} from "./messages.ts";
export { zab, blank } from "./node.ts";
export { defaultRules, execute } from "./rules.ts";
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
  type Settings,
  type NodeSettings,
  type StepResult,
  type Action,
  sendToOthers,
  send,
  electionTimer,
  heartbeatTimer,
} from "./vocabulary.ts";
export { zabMessages, zabPhrases } from "./phrases.ts";
export { logEventIn, sessionsOf, zabMonitoring, historyOnDisk } from "./observers.ts";
export { zabModel, type ZabBounds } from "./model.ts";
