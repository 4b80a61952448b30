import {
  keyValueMap,
  type AnySpecification,
  type KeyValueOperation,
} from "../../protocols/properties/index.ts";
import type { ClientCall } from "../../engine/rounds/index.ts";
import { adviceOn } from "./awkward-strings.ts";
import { parseLiteral } from "./literals.ts";
import type { Service } from "./project.ts";
import { nthValue, quote, valuesIn } from "./values.ts";
import { capitalise } from "../../text/index.ts";

type Operation = Extract<KeyValueOperation, { readonly kind: "get" | "put" | "append" }>;
type Write = ClientCall & { readonly operation: { readonly kind: "put" | "append"; readonly value: string } };
type Answered = Extract<ClientCall, { readonly result: unknown }>;

/** Only literals use other keys than these. */
const isOrdinary = (key: string): boolean => /^(?:x|y|k\d{1,3})$/.test(key);

/** The operation of a literal, or of a name such as "put x". Undefined if the name is neither. */
function operationNamed(name: string, nextValue: () => string): Operation | undefined {
  const spelled = parseLiteral(name);
  const parts = spelled ?? name.split(" ");
  const [kind, key = "", value] = parts;
  const isWrite = kind === "put" || kind === "append";
  const isWellFormed = spelled ? parts.length === (isWrite ? 3 : 2) : parts.length === 2 && isOrdinary(key);
  if (!isWellFormed) return undefined;
  if (isWrite) return { kind, key, value: value ?? nextValue() };
  return kind === "get" ? { kind, key } : undefined;
}

/** Every write to an ordinary key has its own value, so that a read reveals which writes took effect, and in which order. */
export const keyValueService: Service = {
  specification: keyValueMap as AnySpecification,
  operations: ["get x", "put x", "append x", "get y", "put y", "append y"],
  isOperation: (name) => operationNamed(name, () => "") !== undefined,
  workload(valueOf = nthValue) {
    let writes = 0;
    return (name) => operationNamed(name, () => valueOf(writes++));
  },
  describe,
  explain,
  advise,
};

function describe(untyped: unknown): string {
  const operation = untyped as Operation;
  const key = isOrdinary(operation.key) ? operation.key : `the key ${quote(operation.key)}`;
  return operation.kind === "get"
    ? `get of ${key}`
    : `${operation.kind} of ${quote(operation.value)} to ${key}`;
}

const titleOf = ({ client, operation }: ClientCall): string => `client ${client}'s ${describe(operation)}`;
const precedes = (first: ClientCall, second: ClientCall): boolean =>
  first.returnedAt !== null && first.returnedAt < second.invokedAt;
const operationOf = ({ operation }: ClientCall): Operation => operation as Operation;

function advise(calls: readonly ClientCall[]): string | undefined {
  const operations = calls.map(operationOf);
  const key = operations.at(-1)?.key;
  if (key === undefined || isOrdinary(key)) return undefined;
  const isEmptied = operations.some(
    (other) => other.key === key && other.kind !== "get" && other.value === "",
  );
  return `Any string may be a key or a value. ${adviceOn(isEmptied ? "" : key)}`;
}

function explain(history: readonly ClientCall[]): string {
  const last = history.reduce((a, b) => ((b.returnedAt ?? -1) > (a.returnedAt ?? -1) ? b : a)) as Answered;
  const { kind, key } = operationOf(last);
  const calls = history.filter((call) => operationOf(call).key === key);
  const explainGet = isOrdinary(key) ? explainRead : explainAwkwardRead;
  const sentence =
    kind === "get"
      ? explainGet(last, calls)
      : `${titleOf(last)} returned ${quote(last.result)} instead of "ok".`;
  return capitalise(sentence);
}

/** Awkward values cannot be told apart in a result, but the scenarios write them one at a time, so only one result is right. */
function explainAwkwardRead(read: Answered, calls: readonly ClientCall[]): string {
  const returned = `${titleOf(read)} returned ${quote(read.result)}`;
  if (calls.some((call, index) => index > 0 && !precedes(calls[index - 1]!, call)))
    return `${returned}, which no order of the calls can explain.`;
  let value: string | null = null;
  for (const call of calls) value = keyValueMap.outcomes(value, operationOf(call))[0]!.state;
  return `${returned} instead of ${quote(value)}.`;
}

/** The value that is missing or repeated may be anywhere in a result, so only an absurdly long one is shortened. */
const inFull = (result: unknown): string =>
  typeof result === "string" && result.length <= 350 ? JSON.stringify(result) : quote(result);

/** @param calls all calls on the key of the read. */
function explainRead(read: Answered, calls: readonly ClientCall[]): string {
  const { result } = read;
  const returned = `${titleOf(read)} returned ${inFull(result)}`;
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
  const later = `client ${read.client}'s later get returned ${inFull(result)}`;
  if (lost !== undefined) {
    const isGone = seen.some((write) => precedes(lost, write));
    return `${titleOf(lost)} was acknowledged and is ${isGone ? "gone" : "gone, or the read was stale"}: ${later}.`;
  }
  for (const [index, write] of seen.entries()) {
    const skipped = missing.findLast((other) => precedes(other, write));
    if (skipped !== undefined)
      return `${titleOf(skipped)} was acknowledged before ${titleOf(write)} began, and is gone: ${returned}.`;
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
    return `Two reads contradict each other: ${titleOf(earlier)} returned ${inFull(earlier.result)}, but ${later}.`;
  return `${returned}, which no order of the calls can explain together with the earlier replies. A write may have been lost or applied twice.`;
}
