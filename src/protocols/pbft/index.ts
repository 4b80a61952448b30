export {
  keysOf,
  type Message,
  type View,
  type SequenceNumber,
  type Request,
  type PrePrepare,
  type Batch,
  type Prepare,
  type Commit,
  type Committed,
  type Checkpoint,
  type ViewChange,
  type Prepared,
  type NewView,
  type Reply,
  type Status,
  type StateTransfer,
  type Decision,
  type ClientRequest,
  type Snapshot,
  type Ordered,
  type Keys,
  type Signed,
} from "./messages.ts";
export { chosenBatches } from "./verify.ts";
export { pbft } from "./node.ts";
export { soundRules } from "./rules.ts";
export type {
  Pbft,
  NodeState,
  Replica,
  Entry,
  Alarm,
  Outstanding,
  Rules,
  Evidence,
  AnyVote,
  Verifier,
  Configuration,
  Timing,
} from "./vocabulary.ts";
export { pictureKnowing } from "./picture.ts";
export { logEventIn, sessionsOf, askedAndExecuted, pbftMonitoring } from "./observers.ts";
export { resolutionBook, type ResolutionPbft, pbftAmongLiars, type AmongLiars, pbftModel } from "./model.ts";
export { faultyPrimaryModel } from "./faulty-primary.ts";
