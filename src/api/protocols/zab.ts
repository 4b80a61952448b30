// Supported
export type { ClientCommand, Execute, Executed, Session } from "../../protocols/core/index.ts";
export {
  type AcceptedEpoch,
  type Ack,
  type AckEpoch,
  type AckLeader,
  type Candidate,
  type Commit,
  type CommitLeader,
  type Configuration,
  type CurrentEpoch,
  type Decision,
  type Epoch,
  type Following,
  type History,
  type Leading,
  type Looking,
  type Message,
  type NewEpoch,
  type NewLeader,
  type Notification,
  type PersistentState,
  type Ping,
  type Pong,
  type ProcessState,
  type Propose,
  type Replica,
  type Request,
  type Role,
  type Rules,
  type Timing,
  type Transaction,
  zab,
  type Zab,
  type Zxid,
} from "../../protocols/zab/index.ts";

// Used by the course
export { historyOnDisk, logEventIn } from "../../protocols/zab/index.ts";

export * from "../compat/protocols/zab.ts";
