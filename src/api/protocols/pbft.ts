// Supported
export {
  type Alarm,
  type AnyVote,
  type Batch,
  type Checkpoint,
  type ClientRequest,
  type Commit,
  type Committed,
  type Configuration,
  type Decision,
  type Entry,
  type Evidence,
  type Keys,
  type Message,
  type NewView,
  type NodeState,
  type Ordered,
  type Outstanding,
  pbft,
  type Pbft,
  type Prepare,
  type Prepared,
  type PrePrepare,
  type Replica,
  type Reply,
  type Request,
  type Rules,
  type SequenceNumber,
  type Signed,
  type Snapshot,
  type StateTransfer,
  type Status,
  type Timing,
  type Verifier,
  type View,
  type ViewChange,
} from "../../protocols/pbft/index.ts";

// Used by the course
export { faultyPrimaryModel, soundRules } from "../../protocols/pbft/index.ts";

export * from "../compat/protocols/pbft.ts";
