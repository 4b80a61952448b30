// Supported
export {
  fifoQueue,
  keyValueMap,
  type KeyValueOperation,
  type KeyValueResult,
  type LockOperation,
  type LockResult,
  locks,
  type LockState,
  type QueueOperation,
  type QueueResult,
  register,
  type RegisterOperation,
  type RegisterResult,
  typicalCalls,
} from "../../../../protocols/properties/index.ts";

// Used by the course
export { accountBook } from "../../../../protocols/properties/index.ts";

export * from "../../../compat/protocols/properties/linearizability/specifications.ts";
