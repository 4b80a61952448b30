import {
  truncatedError,
  HistoryError,
  specificationOf,
  lineError,
  type AnySpecification,
  type Entry,
  objectNames,
  type AnyCall,
  type ObjectName,
} from "./objects.ts";
import { maxDepth, readEdn, tooDeep } from "./edn.ts";
import { isLog, readJepsen, readLog, valueIn, type RecordedHistory } from "./jepsen.ts";
import { formatList } from "../../text/index.ts";

/**
 * Parses a history in the native format, as Jepsen operations in EDN or JSON, or as a Jepsen log such as those in
 * Porcupine's tests. Values may be top-level or inside a single list, and may span several lines.
 * @param own a custom specification to use instead of the built-in objects.
 * @throws HistoryError
 */
export function readHistory(text: string, own?: AnySpecification): RecordedHistory {
  if (text.trim() === "") throw new HistoryError("The file is empty.");
  const entries = entriesOf(text);
  if (entries.length === 0) {
    throw new HistoryError(
      "The file contains no operations. Expected something like {:process 0, :type :invoke, :f :read, :value nil}.",
    );
  }
  if (!isOwn(entries[0]!)) return readJepsen(entries, own);
  const { object, calls } = readNativeFormat(entries, own !== undefined);
  const specification = own ?? specificationOf(object!, calls);
  return {
    object: own?.name ?? `a ${object}`,
    calls,
    specification,
    failed: 0,
    faults: [],
    isOwn: own !== undefined,
  };
}

/** A single value, written in JSON or EDN. @throws HistoryError */
export function readValue(text: string): unknown {
  try {
    return JSON.parse(text, keepUnsafeIntegers);
  } catch (error) {
    if (!(error instanceof SyntaxError)) throw error;
    return valueIn(text, 1);
  }
}

function entriesOf(text: string): readonly Entry[] {
  if (isJson.test(text)) return readJson(text);
  return isLog(text) ? readLog(text) : readEdn(text);
}

/** Recognises JSON by the colon after the first key. In EDN, a colon only starts a keyword. */
const isJson = /^\s*(?:\[\s*)?\{\s*"(?:[^"\\]|\\.)*"\s*:(?:\s|["[{\d-]|(?:true|false|null)\b)/;

const isOwn = ({ value }: Entry): boolean =>
  typeof value === "object" &&
  value !== null &&
  ["format", "object", "client", "operation"].some((key) => key in value);

/**
 * Explains why a history is trivially linearizable. Returns null if some call returned a result that constrains the
 * order.
 */
export function nothingToJudge({ calls, failed, isOwn }: RecordedHistory): string | null {
  if (calls.length === 0) {
    return failed === 0 ? "the history has no calls" : `all ${failed} calls of the history failed`;
  }
  const returned = calls.filter(({ returnedAt }) => returnedAt !== null);
  if (returned.length === 0) return "no call of the history has returned";
  const isInformative = isOwn || returned.some(({ operation }) => !isBlindWrite(operation));
  return isInformative ? null : "no call of the history has read anything";
}

/** Whether an operation's result is independent of the object's state. */
function isBlindWrite(operation: unknown): boolean {
  const { kind, steps = [] } = operation as { readonly kind?: string; readonly steps?: readonly unknown[][] };
  if (kind === undefined) return steps.every(([step]) => step !== "r");
  return ["write", "put", "append", "delete", "add", "enqueue"].includes(kind);
}

/**
 * Parses JSON Lines, a sequence of multi-line values, or the items of a single array.
 * @throws HistoryError
 */
function readJson(text: string): readonly Entry[] {
  const pieces = splitValues(text, 1);
  const [first] = pieces;
  const isArray = pieces.length === 1 && first!.text.startsWith("[");
  const items = isArray ? splitValues(first!.text.slice(1, -1), first!.line) : pieces;
  return items.map((piece) => ({ value: valueOf(piece), line: piece.line }));
}

interface Piece {
  readonly text: string;
  readonly line: number;
}

/** Matches whitespace, a line break, a comma, a string, a bracket, or a run of other characters. */
const token = /[^\S\n]+|\n|,|"(?:[^"\\]|\\.)*"|[[{]|[\]}]|[^\s,"[\]{}]+/sy;

/** Splits the input into the source text of its top-level values. */
function splitValues(text: string, firstLine: number): readonly Piece[] {
  const pieces: Piece[] = [];
  const lastLine = firstLine + text.trimEnd().split("\n").length - 1;
  let [line, depth, begin, beginLine] = [firstLine, 0, -1, firstLine];
  for (let at = 0; at < text.length;) {
    token.lastIndex = at;
    const found = token.exec(text)?.[0];
    if (found === undefined) throw truncatedError(begin < 0 ? line : beginLine, lastLine);
    const isGap = found === "," || /^\s/.test(found);
    if (begin < 0 && !isGap) [begin, beginLine] = [at, line];
    at += found.length;
    if (found === "\n") line++;
    if (found === "[" || found === "{") depth++;
    if (found === "]" || found === "}") depth--;
    if (depth > maxDepth) throw tooDeep(line);
    if (depth < 0) throw lineError(line, `unmatched "${found}"`);
    if (begin < 0 || depth > 0) continue;
    pieces.push({ text: text.slice(begin, at), line: beginLine });
    begin = -1;
  }
  if (begin >= 0) throw truncatedError(beginLine, lastLine);
  return pieces;
}

function valueOf({ text, line }: Piece): unknown {
  try {
    return JSON.parse(text, keepUnsafeIntegers);
  } catch (error) {
    if (!(error instanceof SyntaxError)) throw error;
    throw lineError(line, `invalid JSON: ${error.message.replace(/\.$/, "")}`, error);
  }
}

/** A reviver that keeps unsafe integers as strings, because rounding could make two different ones equal. */
const keepUnsafeIntegers = (_: string, value: unknown, context?: { readonly source?: string }): unknown =>
  typeof value === "number" && Number.isInteger(value) && !Number.isSafeInteger(value)
    ? (context?.source ?? value)
    : value;

/** The first value of a file in the native format. Every later value is a call. */
export interface Header {
  readonly format: "paxoslab-history";
  /** One of {@link objectNames}, or the name of a custom specification that must be supplied when reading. */
  readonly object: string;
  /** The unit of times. */
  readonly unit: "µs";
}

/** A history as JSON lines: a header, then a call on each line. */
export function formatHistory(object: string, calls: readonly AnyCall[]): string {
  const header: Header = { format: "paxoslab-history", object, unit: "µs" };
  return `${[header, ...calls].map((line) => JSON.stringify(line)).join("\n")}\n`;
}

/**
 * @param isCustomObject whether a custom specification is in use, which allows any object name and any operations.
 * @throws HistoryError
 */
function readNativeFormat(
  [first, ...rest]: readonly Entry[],
  isCustomObject = false,
): { readonly object: ObjectName | null; readonly calls: readonly AnyCall[] } {
  if (isCustomObject) return { object: null, calls: rest.map((entry) => parseCall(entry, null)) };
  const header = Object(first!.value) as Partial<Header>;
  const object = objectNames.find((name) => name === header.object);
  if (object === undefined && header.format === "paxoslab-history" && typeof header.object === "string") {
    const advice = "add --spec with the protocol's file or a specification";
    throw lineError(
      first!.line,
      `this history uses the custom object ${JSON.stringify(header.object)}: ${advice}`,
    );
  }
  if (object === undefined) {
    throw lineError(
      first!.line,
      `the first value must name the object, as in {"object":"register"}; expected one of ${objectNames.join(", ")}`,
    );
  }
  return { object, calls: rest.map((entry) => parseCall(entry, object)) };
}

function parseCall({ value, line }: Entry, object: ObjectName | null): AnyCall {
  const { client, operation, invokedAt, returnedAt } = Object(value) as Partial<AnyCall>;
  const isTime = (time: unknown): boolean => typeof time === "number" && Number.isFinite(time);
  if (typeof client !== "number" || !isTime(invokedAt))
    throw lineError(line, "a call needs `client` and `invokedAt`, both numbers");
  if (object !== null) requireKnown(operation, object, line);
  if (returnedAt !== null && !(isTime(returnedAt) && returnedAt! >= invokedAt!)) {
    throw lineError(line, "`returnedAt` must be null, or a time after `invokedAt`");
  }
  if (returnedAt !== null && !("result" in Object(value)))
    throw lineError(line, "a call that has returned needs its `result`");
  return value as AnyCall;
}

function requireKnown(operation: unknown, object: ObjectName, line: number): void {
  const { kind } = Object(operation) as { readonly kind?: unknown };
  const fields = new Map(Object.entries(fieldsOf[object])).get(String(kind));
  if (fields === undefined) {
    const kinds = Object.keys(fieldsOf[object]).join(", ");
    throw lineError(
      line,
      `a call needs an \`operation\` of a ${object}; its \`kind\` must be one of ${kinds}`,
    );
  }
  const missing = fields.filter((field) => !(field in Object(operation)));
  if (missing.length > 0)
    throw lineError(line, `the operation ${String(kind)} has no ${formatList(missing, "or")}`);
}

/** The required fields of each operation, besides `kind`. */
const fieldsOf: Readonly<Record<ObjectName, Readonly<Record<string, readonly string[]>>>> = {
  ledger: {
    open: ["account", "amount"],
    deposit: ["account", "amount"],
    withdraw: ["account", "amount"],
    balance: ["account"],
    transfer: ["from", "to", "amount"],
    total: [],
  },
  "key-value": {
    get: ["key"],
    put: ["key", "value"],
    append: ["key", "value"],
    delete: ["key"],
    cas: ["key", "expected", "value"],
  },
  register: { read: [], write: ["value"], cas: ["expected", "value"] },
};
