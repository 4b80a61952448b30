import {
  keyValueMap,
  type AnySpecification,
  type KeyValueOperation,
} from "../../protocols/properties/index.ts";
import type { ClientCall } from "../../engine/rounds/index.ts";
import type { Service } from "./project.ts";
import { nthValue, quote, valuesIn } from "./values.ts";

type Operation = Extract<KeyValueOperation, { readonly kind: "get" | "put" | "append" }>;
type Write = ClientCall & { readonly operation: { readonly kind: "put" | "append"; readonly value: string } };
type Answered = Extract<ClientCall, { readonly result: unknown }>;

/** The empty string is falsy, every object inherits a `constructor`, and "1" and "01" are the same number. */
const awkwardKeys = ["", "constructor", "1", "01"];

const awkwardReads = awkwardKeys.map((key): Operation => ({ kind: "get", key }));
const awkwardWrites: readonly Operation[] = [
  { kind: "put", key: "", value: "0" },
  { kind: "append", key: "constructor", value: "constructor" },
  { kind: "append", key: "1", value: "01" },
  { kind: "append", key: "1", value: "2" },
  { kind: "put", key: "01", value: "null" },
  { kind: "put", key: "01", value: "" },
];

const awkward = new Map(
  [...awkwardReads, ...awkwardWrites].map((operation) => [describe(operation), operation]),
);

/** Writes to the awkward keys, and a read of each. */
export const awkwardCalls = { writes: awkwardWrites.map(describe), reads: awkwardReads.map(describe) };

/** Every write to x or y has its own value, so that a read reveals which writes took effect, and in which order. */
export const keyValueService: Service = {
  specification: keyValueMap as AnySpecification,
  operations: ["get x", "put x", "append x", "get y", "put y", "append y"],
  awkwardOperations: [...awkward.keys()],
  workload(valueOf = nthValue) {
    let writes = 0;
    return (name): Operation => {
      if (awkward.has(name)) return awkward.get(name)!;
      const [kind, key] = name.split(" ") as [Operation["kind"], string];
      return kind === "get" ? { kind, key } : { kind, key, value: valueOf(writes++) };
    };
  },
  describe,
  explain,
};

function describe(untyped: unknown): string {
  const operation = untyped as Operation;
  const key = awkwardKeys.includes(operation.key) ? `the key ${quote(operation.key)}` : operation.key;
  return operation.kind === "get"
    ? `get of ${key}`
    : `${operation.kind} of ${quote(operation.value)} to ${key}`;
}

const titleOf = ({ client, operation }: ClientCall): string => `client ${client}'s ${describe(operation)}`;
const precedes = (first: ClientCall, second: ClientCall): boolean =>
  first.returnedAt !== null && first.returnedAt < second.invokedAt;
const operationOf = ({ operation }: ClientCall): Operation => operation as Operation;

function explain(history: readonly ClientCall[]): string {
  const last = history.reduce((a, b) => ((b.returnedAt ?? -1) > (a.returnedAt ?? -1) ? b : a)) as Answered;
  const { kind, key } = operationOf(last);
  const calls = history.filter((call) => operationOf(call).key === key);
  const explainGet = awkwardKeys.includes(key) ? explainAwkwardRead : explainRead;
  const sentence =
    kind === "get"
      ? explainGet(last, calls)
      : `${titleOf(last)} returned ${quote(last.result)} instead of "ok".`;
  return sentence[0]!.toUpperCase() + sentence.slice(1);
}

/** Awkward values cannot be told apart in a result, but the scenarios write them one at a time, so only one result is right. */
function explainAwkwardRead(read: Answered, calls: readonly ClientCall[]): string {
  const returned = `${titleOf(read)} returned ${quote(read.result)}`;
  if (calls.some((call, index) => index > 0 && !precedes(calls[index - 1]!, call)))
    return `${returned}, which no order of the calls can explain.`;
  let value: string | null = null;
  for (const call of calls) value = keyValueMap.outcomes(value, operationOf(call))[0]!.state;
  return `${returned} instead of ${quote(value)}. Any string may be a key or a value.`;
}

/** @param calls all calls on the key of the read. */
function explainRead(read: Answered, calls: readonly ClientCall[]): string {
  const { result } = read;
  const returned = `${titleOf(read)} returned ${quote(result)}`;
  const writes = calls.filter((call) => operationOf(call).kind !== "get") as Write[];
  if (result !== null && (typeof result !== "string" || result === ""))
    return `${returned}, but a get returns the key's value, or null if the key has never been written.`;
  const values = valuesIn(result ?? "");
  const writeOf = (value: string): Write | undefined =>
    writes.find(({ operation }) => operation.value === value);
  const unknown = values.find((value) => writeOf(value) === undefined);
  if (unknown !== undefined) return `${returned}, but nobody wrote ${quote(unknown)} to that key.`;
  const seen = values.map((value) => writeOf(value)!);
  const twice = seen.find((write, index) => seen.indexOf(write) !== index);
  if (twice !== undefined) return `${titleOf(twice)} was applied twice: ${returned}.`;
  const put = seen.slice(1).find(({ operation }) => operation.kind === "put");
  if (put !== undefined) return `${titleOf(put)} did not replace the old value: ${returned}.`;

  // A missing write is excused if the put with which the result begins may have overwritten it.
  const base = seen[0]?.operation.kind === "put" ? seen[0] : undefined;
  const missing = writes.filter(
    (write) => !seen.includes(write) && (base === undefined || precedes(base, write)),
  );
  const lost = missing.findLast((write) => precedes(write, read));
  const later = `client ${read.client}'s later get returned ${quote(result)}`;
  if (lost !== undefined) {
    const isGone = seen.some((write) => precedes(lost, write));
    return `${titleOf(lost)} was acknowledged and is ${isGone ? "gone" : "gone, or the read was stale"}: ${later}.`;
  }
  for (const [index, write] of seen.entries()) {
    const overtaken = seen.slice(index + 1).find((other) => precedes(other, write));
    if (overtaken !== undefined)
      return `${titleOf(overtaken)} was acknowledged before ${titleOf(write)} began, but took effect after it: ${returned}.`;
  }
  const earlier = (calls as Answered[]).findLast(
    (call) =>
      operationOf(call).kind === "get" &&
      precedes(call, read) &&
      typeof call.result === "string" &&
      !(result ?? "").startsWith(call.result),
  );
  if (earlier !== undefined && base === undefined)
    return `Two reads contradict each other: ${titleOf(earlier)} returned ${quote(earlier.result)}, but ${later}.`;
  return `${returned}, which no order of the calls can explain together with the earlier replies. A write may have been lost or applied twice.`;
}
