export {
  type LinearizabilityOptions,
  type LinearizabilityVerdict,
  checkLinearizability,
  type JudgedCalls,
} from "./check.ts";
export type { Counterexample } from "./counterexample.ts";
export {
  historyFrom,
  type Call,
  type CallId,
  type ClientLens,
  type History,
  type HistoryEvent,
} from "./history.ts";
export {
  type LinearizabilityMemory,
  type Answering,
  type CallsProperty,
  type Judges,
  judgesCalls,
  requestsAndDecisions,
  linearizability,
} from "./monitor.ts";
export {
  describeOperation,
  type Observed,
  type Outcome,
  type SequentialSpecification,
} from "./specification.ts";
export {
  typicalCalls,
  type BookOperation,
  type BookResult,
  accountBook,
  type LedgerOperation,
  type LedgerResult,
  ledger,
  type KeyValueOperation,
  type KeyValueResult,
  keyValueMap,
  type LockOperation,
  type LockResult,
  type LockState,
  locks,
  type QueueOperation,
  type QueueResult,
  fifoQueue,
  type RegisterOperation,
  type RegisterResult,
  register,
  growingSet,
  sortedElements,
  type TransactionStep,
  type Transaction,
  transactions,
} from "./specifications/index.ts";
export type { LinearizationPoint } from "./task.ts";
