/**
 * Read the files in this order: messages, values, vocabulary, acceptor, election (phase 1), leader (phase 2), learner,
 * clients and node. The extensions are membership changes (members) and reads that bypass the log (reads, lease).
 */
export type { ClientCommand, Execute, Executed } from "../core/index.ts";
export type {
  Message,
  Prepare,
  Promise,
  Accept,
  Accepted,
  Nack,
  Chosen,
  Heartbeat,
  Alive,
  Missing,
  CatchUp,
  SnapshotTransfer,
  Forward,
  Decision,
  Request,
  Read,
  ReadPath,
  ReadQuestion,
  ReadSlot,
  ReadDone,
} from "./messages.ts";
export { multiPaxos } from "./node.ts";
export {
  blank,
  commandsIn,
  directly,
  execute,
  formatMembership,
  jointly,
  noOp,
  oneByOne,
  type Execution,
  type Membership,
  type Proposal,
  type Reconfigure,
  type Replica,
  type Slot,
  type SlotProposal,
  type Tenure,
  type Value,
} from "./values.ts";
export { defaultRules } from "./rules.ts";
export {
  type MultiPaxos,
  type NodeState,
  type Role,
  type Following,
  type Campaigning,
  type Leading,
  type InFlight,
  type PersistentState,
  type PendingRead,
  type Lease,
  type Rules,
  type MembershipRules,
  type Configuration,
  type Timing,
  type Batch,
} from "./vocabulary.ts";
export { multiPaxosPhrases } from "./phrases.ts";
export { formatValue, multiPaxosPicture } from "./picture.ts";
export { multiPaxosSheet } from "./sheet.ts";
export { logEventIn, sessionsOf, multiPaxosMonitoring, logOnDisk } from "./observers.ts";
export { shortLogModel, type ShortLog, multiPaxosModel, type LogBounds } from "./model.ts";
