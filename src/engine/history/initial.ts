// Sets the initial value of an object, which a history does not record.
import { dataKey, sameData } from "../../protocols/core/index.ts";
import {
  checkLinearizability,
  type LinearizabilityOptions,
  type Transaction,
  type TransactionStep,
} from "../../protocols/properties/index.ts";
import type { RecordedHistory } from "./jepsen.ts";
import { HistoryError, type AnyCall, type AnySpecification } from "./objects.ts";

/**
 * The same history, with the register or every key initialised to `value`.
 * @throws HistoryError if its object does not hold single values.
 */
export function withInitial(history: RecordedHistory, value: unknown): RecordedHistory {
  const { specification, calls, object, isOwn } = history;
  if (!holdsValues(history)) {
    const why = isOwn ? "With --spec, change `initial` in that file" : `This history is checked as ${object}`;
    throw new HistoryError(
      `--initial is for registers, maps, and transactions that only read and write. ${why}.`,
    );
  }
  if (specification.name !== "transactions") {
    // A null initial value changes nothing. Keep the specification, since a Jepsen map represents a missing value as "".
    return value === null
      ? history
      : { ...history, specification: { ...specification, initial: () => value } };
  }
  const beginning = (keys: readonly string[]): object => Object.fromEntries(keys.map((key) => [key, value]));
  if (specification.partition !== undefined)
    return { ...history, specification: { ...specification, initial: (key) => beginning([key]) } };
  // Remove the specification's `shortcut` for multi-step transactions, because it assumes that all keys start empty.
  const { shortcut: _, ...searched } = specification;
  const state = beginning(calls.flatMap(stepsOf).map(([, key]) => key));
  return { ...history, specification: { ...searched, initial: () => state } };
}

/**
 * The same history, with each key starting at a value with which its calls are linearizable, if there is one.
 * @throws HistoryError unless it is the history of a register or a map.
 */
export function withUnknownInitial(
  history: RecordedHistory,
  limits: LinearizabilityOptions,
): RecordedHistory {
  const { specification, calls, object } = history;
  if (!holdsValues(history) || specification.name === "transactions")
    throw new HistoryError(
      `--unknown-initial is for registers and maps, but this history is checked as ${object}.`,
    );
  const chosen = new Map<string, unknown>();
  for (const [key, ofKey] of Map.groupBy(
    calls,
    ({ operation }) => specification.partition?.(operation) ?? "",
  )) {
    // If no value fits, the first one remains, with which the counterexample does not blame the first read.
    for (const value of initialCandidates(ofKey)) {
      const { kind } = checkLinearizability(ofKey, { ...specification, initial: () => value }, limits);
      if (!chosen.has(key) || kind !== "not linearizable") chosen.set(key, value);
      if (kind === "linearizable") break;
    }
  }
  return { ...history, specification: { ...specification, initial: (key) => chosen.get(key) } };
}

/**
 * The initial values worth trying for the calls on one key. Only a call that is invoked before any read or write has returned
 * can be the first to see the initial value, with whatever has been appended to it.
 */
function initialCandidates(calls: readonly AnyCall[]): readonly unknown[] {
  const has = (call: AnyCall, ...kinds: readonly string[]): boolean =>
    stepsOf(call).some(([kind]) => kinds.includes(kind));
  const firstReturn = calls
    .filter((call) => has(call, "r", "w"))
    .reduce((earliest, { returnedAt }) => Math.min(earliest, returnedAt ?? Infinity), Infinity);
  const seen = calls
    .filter(({ invokedAt, returnedAt }) => invokedAt <= firstReturn && returnedAt !== null)
    .flatMap((call) => stepsOf(call).flatMap(([kind, , value]) => (kind === "r" ? [value] : [])));
  const hasAppends = calls.some((call) => has(call, "append"));
  const prefixesOf = (value: unknown): readonly unknown[] =>
    hasAppends && typeof value === "string"
      ? [...Array(value.length + 1).keys()].map((end) => value.slice(0, end))
      : [value];
  // If nobody has read it, any value will do that no failed cas has expected.
  const candidates = [...seen.flatMap(prefixesOf), "(unknown)"];
  return [...new Map(candidates.map((value) => [dataKey(value), value])).values()];
}

/** A value that this call read although it is neither written by any call nor the initial value; null if there is none. */
export function unwrittenValue(history: RecordedHistory, call: AnyCall): { readonly value: unknown } | null {
  if (!holdsValues(history)) return null;
  const { specification, calls } = history;
  const steps = calls.flatMap(stepsOf);
  const unwritten = stepsOf(call).find(
    ([kind, key, value]) =>
      kind === "r" &&
      value !== null &&
      !sameData(value, initialValue(specification, key)) &&
      !steps.some(
        ([otherKind, otherKey, written]) =>
          otherKey === key && (otherKind === "append" || (otherKind === "w" && sameData(written, value))),
      ),
  );
  return unwritten === undefined ? null : { value: unwritten[2] };
}

function holdsValues({ specification: { name }, calls, isOwn }: RecordedHistory): boolean {
  if (isOwn) return false;
  if (name === "transactions")
    return calls.every((call) => stepsOf(call).every(([kind]) => kind !== "append"));
  return name === "register" || name === "key-value map";
}

function initialValue({ name, initial }: AnySpecification, key: string): unknown {
  return name === "transactions" ? (initial(key) as Readonly<Record<string, unknown>>)[key] : initial(key);
}

interface Operation extends Partial<Transaction> {
  readonly kind?: string;
  readonly key?: string;
  readonly value?: unknown;
  readonly expected?: unknown;
}

/** Expresses any call as a transaction: the values that it read, and those that it may have written. */
function stepsOf(call: AnyCall): readonly TransactionStep[] {
  const { steps, kind, key = "", value = null, expected } = call.operation as Operation;
  const result = call.returnedAt === null ? null : call.result;
  if (steps !== undefined) return (result as readonly TransactionStep[] | null) ?? steps;
  if (kind === "read" || kind === "get") return [["r", key, result]];
  if (kind === "append") return [["append", key, value]];
  if (kind !== "cas") return [["w", key, value]];
  if (result === false) return [];
  return [
    ["r", key, result === true ? expected : null],
    ["w", key, value],
  ];
}
