// Supported
export {
  type Answering,
  type Call,
  type CallId,
  type CallsProperty,
  checkLinearizability,
  type ClientLens,
  type Counterexample,
  fifoQueue,
  type History,
  type HistoryEvent,
  type JudgedCalls,
  type Judges,
  keyValueMap,
  type KeyValueOperation,
  type KeyValueResult,
  linearizability,
  type LinearizabilityMemory,
  type LinearizabilityOptions,
  type LinearizabilityVerdict,
  type LinearizationPoint,
  type LockOperation,
  type LockResult,
  locks,
  type LockState,
  type Observed,
  type Outcome,
  type QueueOperation,
  type QueueResult,
  register,
  type RegisterOperation,
  type RegisterResult,
  type SequentialSpecification,
  typicalCalls,
} from "../../../protocols/properties/index.ts";

// Used by the course
export { accountBook } from "../../../protocols/properties/index.ts";

export * from "../../compat/protocols/properties/linearizability.ts";
