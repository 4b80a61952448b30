import { sameData } from "../../protocols/core/index.ts";
import { brief } from "../../protocols/properties/index.ts";
import { isRecord, truncate } from "../../text/index.ts";
import { nameIn, readEdn, textOf } from "./edn.ts";
import { inferObject } from "./jepsen-objects.ts";
import { isTransaction } from "./transactions.ts";
import {
  lineError,
  type AnyCall,
  type AnySpecification,
  type Entry,
  type ObjectChecker,
  type Recorded,
} from "./objects.ts";
import { type Fault, faultsIn, type NemesisLine } from "./nemesis.ts";

/** One entry of a Jepsen history: the invocation or the completion of a call. */
interface Operation {
  readonly line: number;
  /** Null if the history has no processes. Each completion then belongs to the preceding invocation. */
  readonly process: number | null;
  readonly type: "invoke" | "ok" | "fail" | "info";
  /** The name of the operation, such as "read". Jepsen calls it `:f`. */
  readonly f: string;
  /** Undefined if the entry has no `:value`. */
  readonly value: unknown;
  readonly key: unknown;
}

/** A recorded history, with the specification against which it is checked. */
export interface RecordedHistory {
  /** The kind of object, such as "a register". */
  readonly object: string;
  /** The calls that took effect, or may have. */
  readonly calls: readonly AnyCall[];
  readonly specification: AnySpecification;
  /** The number of calls that ended with `:fail`, and so did not take effect. */
  readonly failed: number;
  /** The faults that Jepsen's nemesis injected. */
  readonly faults: readonly Fault[];
  /** Whether it is checked against a specification that the user supplied. */
  readonly isOwn: boolean;
}

/** A call before the kind of object has been inferred. */
interface RawCall {
  readonly process: Operation["process"];
  readonly invokedAt: number;
  returnedAt: number | null;
  hasFailed: boolean;
  recorded: Recorded;
}

/**
 * Pairs the invocations and completions of a Jepsen history into calls.
 * @param own a custom specification for operations of the form `{ kind, value, key }`, whose results are their
 *   completion values.
 * @throws HistoryError
 */
export function readJepsen(entries: readonly Entry[], own?: AnySpecification): RecordedHistory {
  const calls: RawCall[] = [];
  const nemesisLines: NemesisLine[] = [];
  const open = new Map<Operation["process"], RawCall>();
  for (const [at, entry] of entries.entries()) {
    const operation = parseEntry(entry);
    if ("nemesis" in operation) nemesisLines.push({ at, ...operation.nemesis });
    else if (operation.type === "invoke") calls.push(recordInvocation(at, operation, open, calls[0]));
    else end(at, operation, open);
  }
  const succeeded = calls.filter(({ hasFailed }) => !hasFailed);
  const happened = own === undefined ? withKeys(succeeded) : succeeded;
  const { object, specification, effectsOf } =
    own === undefined ? inferObject(calls.map(({ recorded }) => recorded)) : customObject(own);
  return {
    object,
    calls: happened.flatMap(({ process, invokedAt, returnedAt, recorded }) =>
      effectsOf(recorded).map(
        (effect) => ({ client: process ?? 0, invokedAt, returnedAt, ...effect }) as AnyCall,
      ),
    ),
    specification,
    failed: calls.length - happened.length,
    faults: faultsIn(nemesisLines),
    isOwn: own !== undefined,
  };
}

function recordInvocation(
  at: number,
  { line, process, f, value, key }: Operation,
  open: Map<Operation["process"], RawCall>,
  first: RawCall | undefined,
): RawCall {
  const { recorded: before } = open.get(process) ?? {};
  if (first !== undefined && (first.process === null) !== (process === null))
    throw lineError(line, "either every operation must have a :process, or none");
  if (before !== undefined) {
    const earlier = `${before.f} on line ${before.line} has not completed`;
    throw lineError(
      line,
      process === null
        ? `the ${earlier}, so both operations need a :process to match them with their completions`
        : `process ${process} invokes ${f}, but its ${earlier}`,
    );
  }
  const recorded = { line, at, f, value, end: null, ...(key === undefined ? {} : { key }) };
  const call = { process, invokedAt: at, returnedAt: null, hasFailed: false, recorded };
  open.set(process, call);
  return call;
}

function end(
  at: number,
  { line, process, type, f, value }: Operation,
  open: Map<Operation["process"], RawCall>,
): void {
  const begun = open.get(process);
  const who = process === null ? "the previous operation" : `process ${process}`;
  if (begun === undefined)
    throw lineError(
      line,
      process === null ? "this completion has no matching invocation" : `${who} has not invoked anything`,
    );
  if (begun.recorded.f !== f)
    throw lineError(line, `${who} invoked ${begun.recorded.f}, but this line completes ${f}`);
  open.delete(process);
  if (type === "fail") begun.hasFailed = true;
  if (type !== "ok") return;
  begun.returnedAt = at;
  begun.recorded = { ...begun.recorded, end: { line, at, value } };
}

const customObject = (specification: AnySpecification): ObjectChecker => ({
  object: specification.name,
  specification: { describe: describeOperation, ...specification },
  effectsOf: ({ f, value, key, end }) => [
    {
      operation: {
        kind: f,
        ...(value === undefined ? {} : { value }),
        ...(key === undefined ? {} : { key: textOf(key) }),
      },
      ...(end === null ? {} : { result: end.value ?? null }),
    },
  ],
});

/** The default description of an operation, such as `push 2 → ok`. */
function describeOperation(operation: unknown, observed: { readonly result: unknown } | null): string {
  const { kind, key, value } = operation as { readonly [field: string]: unknown };
  const parts = [kind, key, value].filter((part) => part !== undefined && part !== null);
  const asked = parts.map(formatValue).join(" ");
  // Jepsen repeats the argument as the value of a successful write, which is not worth showing.
  const differsFromArgument = observed !== null && !sameData(observed.result, value);
  return differsFromArgument ? `${asked} → ${formatValue(observed.result)}` : asked;
}

const formatValue = (value: unknown): string => (typeof value === "string" ? value : brief(value));

/** Rewrites a cas of the form [key old new] as [key [old new]]. */
function withNestedCas(call: RawCall): RawCall {
  const { f, value, end } = call.recorded;
  if (f !== "cas") return call;
  const nested = (item: unknown): unknown =>
    Array.isArray(item) && item.length === 3 ? [item[0], item.slice(1)] : item;
  const recorded = {
    ...call.recorded,
    value: nested(value),
    end: end && { ...end, value: nested(end.value) },
  };
  return { ...call, recorded };
}

/** Unwraps the [key value] pairs that jepsen.independent uses in place of values. */
function withKeys(given: readonly RawCall[]): readonly RawCall[] {
  const calls = given.map(withNestedCas);
  const values = calls.flatMap(({ recorded: { f, value, end } }) =>
    [value, end?.value].flatMap((item) => (item === undefined || item === null ? [] : [{ f, item }])),
  );
  const isPair = (item: unknown): item is readonly [unknown, unknown] =>
    Array.isArray(item) && item.length === 2;
  const areKeyed = values.every(({ f, item }) => {
    if (!isPair(item) || f === "txn") return false;
    return f !== "cas" || isPair(item[1]);
  });
  if (!areKeyed) return given;
  return calls.map((call) => {
    const { value, end } = call.recorded;
    const [key] = [value, end?.value].filter(isPair).map(([first]) => first);
    const valueIn = (item: unknown): unknown => (isPair(item) ? item[1] : item);
    const ended = end === null ? null : { ...end, value: valueIn(end.value) };
    const recorded = { ...call.recorded, value: valueIn(value), end: ended };
    return { ...call, recorded: key === undefined ? recorded : { ...recorded, key } };
  });
}

function parseEntry({
  value: entry,
  line,
}: Entry): Operation | { readonly nemesis: Omit<NemesisLine, "at"> } {
  if (!isRecord(entry))
    throw lineError(line, `${quoted(entry)} is not an operation; expected something like ${example}`);
  const [process, type, f, value, key] = ["process", "type", "f", "value", "key"].map((name) =>
    fieldOf(entry, name),
  );
  if (nameIn(process) === "nemesis") return { nemesis: { f: nameIn(f), value } };
  // Elle's histories have no :f, because every operation is a transaction.
  const named = f === undefined && isTransaction(value) ? "txn" : f;
  const missing = Object.entries({ type, f: named }).filter(([, item]) => item === undefined);
  if (missing.length > 0) {
    const names = missing.map(([name]) => `:${name}`).join(" and ");
    throw lineError(line, `the operation has no ${names}; expected something like ${example}`);
  }
  if (process !== undefined && !/^\d+$/.test(textOf(process))) {
    throw lineError(line, `:process must be a number or :nemesis; got ${quoted(process)}`);
  }
  const kind = types.find((known) => known === nameIn(type));
  if (kind === undefined)
    throw lineError(line, `:type must be one of ${types.join(", ")}; got ${quoted(type)}`);
  const client = process === undefined ? null : Number(process);
  return { line, process: client, type: kind, f: nameIn(named), value, key };
}

const types = ["invoke", "ok", "fail", "info"] as const;
const example = "{:process 0, :type :invoke, :f :read, :value nil}";

/** Looks up a field whose name is a keyword, with or without a namespace, or a string. */
function fieldOf(entry: object, name: string): unknown {
  const fields = Object.entries(entry);
  const spellings = [`:${name}`, name];
  const found =
    fields.find(([key]) => spellings.includes(key)) ?? fields.find(([key]) => key.endsWith(`/${name}`));
  return found?.[1];
}

const quoted = (value: unknown): string => truncate(textOf(value), 40);

/** Matches the end of a log line such as `INFO jepsen.util - 3 :ok :read 4`. */
const logged = /(?:^|\s)(\d+|:nemesis)\s+:(invoke|ok|fail|info)\s+:([\w-]+)(?:\s+(\S.*))?$/;

export const isLog = (text: string): boolean => new RegExp(logged, "m").test(text);

/** Extracts the operations from a Jepsen log, ignoring all other lines. */
export const readLog = (text: string): readonly Entry[] =>
  text.split("\n").flatMap((row, index): readonly Entry[] => {
    const [, process, type, f, rest = "nil"] = logged.exec(row.trimEnd()) ?? [];
    if (process === undefined) return [];
    const line = index + 1;
    if (process === ":nemesis")
      return [{ line, value: { process, type, f, value: rest === "nil" ? null : rest } }];
    const isResult = type === "invoke" || type === "ok";
    const value = isResult ? valueIn(rest, line) : null;
    return [{ line, value: { process: Number(process), type, f, value } }];
  });

export function valueIn(text: string, line: number): unknown {
  // Wrap the value in a vector, because `readEdn` unwraps a single top-level vector.
  const [first, ...others] = readEdn(`[${text}\n]`);
  if (first === undefined || others.length > 0) throw lineError(line, `${text} is not a single value`);
  return first.value;
}
