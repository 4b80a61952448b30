import {
  fifoQueue,
  growingSet,
  keyValueMap,
  register,
  sortedElements,
  type SequentialSpecification,
} from "../../protocols/properties/index.ts";

import { elementsOf, isSet, textOf } from "./edn.ts";
import { transactionsIn } from "./transactions.ts";
import { lineError, type AnySpecification, type ObjectChecker, type Recorded } from "./objects.ts";

interface JepsenObject {
  readonly name: string;
  readonly kinds: readonly string[];
  readonly checker: (operations: readonly Recorded[]) => Omit<ObjectChecker, "object">;
}

/** The built-in objects. A history is checked against the first that supports all its operations. */
const objects: readonly JepsenObject[] = [
  { name: "a register", kinds: ["read", "write", "cas"], checker: () => registers },
  { name: "a map of texts", kinds: ["get", "put", "append", "delete", "cas"], checker: () => stringMaps },
  { name: "a mutex", kinds: ["acquire", "release"], checker: () => mutexes },
  { name: "a set", kinds: ["add", "read"], checker: () => sets },
  { name: "a queue, first in, first out", kinds: ["enqueue", "dequeue", "drain"], checker: () => queues },
  { name: "transactions", kinds: ["txn"], checker: transactionsIn },
];

const ownSpecAdvice = "You can define such an object in your own specification: --spec my-object.ts";

/**
 * Infers the object from the operations of a history.
 * @throws HistoryError if no single object supports them all.
 */
export function inferObject(operations: readonly Recorded[]): ObjectChecker {
  const used = [...new Set(operations.map(({ f }) => f))];
  // Registers and sets both support `read`. If a history has only reads and one of them returns a set, treat it as a set.
  const sign = used.join() === "read" && operations.some(({ end }) => isSet(end?.value)) ? ["add"] : [];
  const object = objects.find(({ kinds }) => [...used, ...sign].every((f) => kinds.includes(f)));
  if (object !== undefined) return { object: object.name, ...object.checker(operations) };
  const known = objects.flatMap(({ kinds }) => kinds);
  const unknown = operations.find(({ f }) => !known.includes(f));
  if (unknown !== undefined) {
    const all = [...new Set(known)].join(", ");
    throw lineError(unknown.line, `unknown operation ${unknown.f}; expected one of ${all}. ${ownSpecAdvice}`);
  }
  const [first] = operations;
  const other = operations.find(
    ({ f }) => !objects.some(({ kinds }) => [first!.f, f].every((one) => kinds.includes(one))),
  );
  const { f, line } = other ?? operations.at(-1)!;
  throw lineError(
    line,
    `no built-in object supports ${f} together with ${used.filter((one) => one !== f).join(", ")}. ${ownSpecAdvice}`,
  );
}

interface Keyed {
  readonly kind: string;
  readonly key?: string;
}

const keyOf = ({ key }: Recorded): { readonly key?: string } =>
  key === undefined ? {} : { key: textOf(key) };

/** Makes one independent object per key, and adds the key to descriptions: `read (key 7) → 3`. */
function byKey<State, Operation extends object, Result>(
  specification: SequentialSpecification<State, Operation, Result>,
): AnySpecification {
  const { describe } = specification as object as AnySpecification;
  return {
    ...(specification as object as AnySpecification),
    partition: (operation) => (operation as Keyed).key ?? "",
    describe(operation, observed) {
      const { key } = operation as Keyed;
      const [asked, words] = [describe!(operation, null), describe!(operation, observed)];
      return key === undefined ? words : `${asked} (key ${key})${words.slice(asked.length)}`;
    },
  };
}

const registers: Omit<ObjectChecker, "object"> = {
  specification: byKey(register<unknown>(null)),
  effectsOf: (recorded) => [{ operation: toOperation(recorded), ...resultOf(recorded) }],
};

const stringMaps: Omit<ObjectChecker, "object"> = {
  // A missing key reads as the empty string, as in Porcupine's tests.
  specification: { ...keyValueMap, initial: () => "" } as object as AnySpecification,
  effectsOf(recorded) {
    const { f, key, line, end } = recorded;
    if (key === undefined) throw lineError(line, `the operation ${f} needs a :key`);
    // A missing key reads as the empty string, so deleting a key is the same as writing that string.
    if (f === "delete")
      return registers.effectsOf({ ...recorded, f: "put", value: "", end: end && { ...end, value: "" } });
    return registers
      .effectsOf(recorded)
      .map((effect) => ("result" in effect ? { ...effect, result: effect.result ?? "" } : effect));
  },
};

function toOperation(recorded: Recorded): object {
  const { f, line } = recorded;
  const operation = { kind: f, ...keyOf(recorded) };
  if (f === "cas") {
    const value = argumentOf(recorded);
    if (!Array.isArray(value) || value.length !== 2)
      throw lineError(line, "a cas needs two values: [expected new]");
    return { ...operation, expected: value[0], value: value[1] };
  }
  if (!["write", "put", "append"].includes(f)) return operation;
  return { ...operation, value: valueOf(recorded) };
}

/**
 * As in Knossos (`knossos.history/complete`), the completion of a successful call has the last word on its value, because a
 * server may generate the value or add a version to it.
 */
const argumentOf = ({ value, end }: Recorded): unknown => end?.value ?? value;

function valueOf(recorded: Recorded): unknown {
  const value = argumentOf(recorded);
  if (value === undefined) throw lineError(recorded.line, `the operation ${recorded.f} needs a :value`);
  return value;
}

function resultOf({ f, end }: Recorded): { readonly result?: unknown } {
  if (end === null) return {};
  if (f === "cas") return { result: true };
  return { result: ["read", "get", "dequeue"].includes(f) ? readValue(f, end) : "ok" };
}

function readValue(f: string, { line, value }: NonNullable<Recorded["end"]>): unknown {
  if (value === undefined) throw lineError(line, `a successful ${f} needs a :value`);
  return value;
}

/** A lock that only one process can hold: an acquire returns when it is free. */
const mutex: SequentialSpecification<"free" | "held", Keyed, "ok"> = {
  name: "mutex",
  initial: () => "free",
  outcomes(state, { kind }) {
    if (kind === "acquire") return state === "free" ? [{ state: "held", result: "ok" }] : [];
    return state === "held" ? [{ state: "free", result: "ok" }] : [];
  },
  describe: ({ kind }) => kind,
};

const mutexes: Omit<ObjectChecker, "object"> = {
  specification: byKey(mutex),
  effectsOf: (recorded) => [{ operation: { kind: recorded.f, ...keyOf(recorded) }, ...resultOf(recorded) }],
};

const sets: Omit<ObjectChecker, "object"> = {
  specification: byKey(growingSet<unknown>()),
  effectsOf(recorded) {
    const { f, end } = recorded;
    if (f === "add") {
      const operation = { kind: f, ...keyOf(recorded), element: valueOf(recorded) };
      return [{ operation, ...resultOf(recorded) }];
    }
    const operation = { kind: f, ...keyOf(recorded) };
    if (end === null) return [{ operation }];
    const elements = elementsOf(readValue(f, end));
    if (elements === null)
      throw lineError(
        end.line,
        `a read of a set must return #{1 2} or [1 2]; got ${textOf(end.value)}. ${ownSpecAdvice}`,
      );
    return [{ operation, result: sortedElements(elements) }];
  },
};

const queues: Omit<ObjectChecker, "object"> = {
  specification: byKey(fifoQueue<unknown>()),
  effectsOf(recorded) {
    const { f, end } = recorded;
    const queue = { ...keyOf(recorded), queue: "" };
    if (f === "enqueue" && argumentOf(recorded) === null)
      throw lineError(
        recorded.line,
        "nil cannot be enqueued, because a dequeue returns nil for an empty queue",
      );
    if (f === "enqueue")
      return [{ operation: { kind: f, ...queue, item: valueOf(recorded) }, ...resultOf(recorded) }];
    const operation = { kind: "dequeue", ...queue };
    if (f === "dequeue") return [{ operation, ...resultOf(recorded) }];
    // A drain dequeues until the queue is empty. If it did not complete, the number of items that it removed is
    // unknown.
    if (end === null)
      throw lineError(
        recorded.line,
        "a drain without an :ok cannot be checked, because the items that it removed are unknown",
      );
    const items = elementsOf(readValue(f, end));
    if (items === null) throw lineError(end.line, `a drain must return a list; got ${textOf(end.value)}`);
    const results = [...items, null];
    // If no other operation overlaps the drain, the order of its dequeues is known.
    const isAlone = end.at === recorded.at + 1;
    return results.map((result, nth) => {
      const from = recorded.at + nth / results.length;
      const times = { invokedAt: from, returnedAt: from + 0.5 / results.length };
      return { operation, result, ...(isAlone && times) };
    });
  },
};
