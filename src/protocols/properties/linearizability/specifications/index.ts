import type { KeyValueOperation } from "./key-value.ts";
import type { LockOperation } from "./lock.ts";
import type { QueueOperation } from "./queue.ts";
import type { RegisterOperation } from "./register.ts";

export {
  type BookOperation,
  type BookResult,
  accountBook,
  type LedgerOperation,
  type LedgerResult,
  ledger,
} from "./account-book.ts";
export { type KeyValueOperation, type KeyValueResult, keyValueMap } from "./key-value.ts";
export { type LockOperation, type LockResult, type LockState, locks } from "./lock.ts";
export { type QueueOperation, type QueueResult, fifoQueue } from "./queue.ts";
export { type RegisterOperation, type RegisterResult, register } from "./register.ts";
export { growingSet, sortedElements } from "./set.ts";
export { type TransactionStep, type Transaction, transactions } from "./transactions.ts";

/** The operations that each client performs, in order. */
type Calls<Operation> = Readonly<Record<"client A" | "client B", readonly Operation[]>>;

/**
 * Small workloads for two clients that expose most bugs in an object: one client's update can fall between two operations
 * of the other, and a later operation observes the result.
 */
export const typicalCalls: {
  readonly register: Calls<RegisterOperation<number>>;
  readonly keyValue: Calls<KeyValueOperation>;
  readonly queue: Calls<QueueOperation<string>>;
  readonly lock: Calls<LockOperation>;
} = {
  register: {
    "client A": [{ kind: "write", value: 1 }, { kind: "read" }],
    "client B": [{ kind: "write", value: 2 }, { kind: "read" }],
  },
  keyValue: {
    "client A": [
      { kind: "put", key: "x", value: "1" },
      { kind: "get", key: "x" },
    ],
    "client B": [
      { kind: "append", key: "x", value: "2" },
      { kind: "get", key: "x" },
    ],
  },
  queue: {
    "client A": [
      { kind: "enqueue", queue: "orders", item: "first" },
      { kind: "enqueue", queue: "orders", item: "second" },
    ],
    "client B": [
      { kind: "dequeue", queue: "orders" },
      { kind: "dequeue", queue: "orders" },
    ],
  },
  lock: {
    "client A": [
      { kind: "acquire", lock: "door", owner: "A" },
      { kind: "release", lock: "door", owner: "A" },
    ],
    "client B": [
      { kind: "acquire", lock: "door", owner: "B" },
      { kind: "release", lock: "door", owner: "B" },
    ],
  },
};
