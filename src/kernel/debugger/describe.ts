// Formats values for the debugger's variables view, from the previews that V8 provides.
import { inspect } from "node:util";
import type { Protocol } from "devtools-protocol";
import { truncate } from "../../text/index.ts";
import { asWritten } from "../worker/protocol.ts";

export type RemoteObject = Protocol.Runtime.RemoteObject;
type ObjectPreview = Protocol.Runtime.ObjectPreview;
type PropertyPreview = Protocol.Runtime.PropertyPreview;

/** The maximum length of a string in the variables view. */
const textLimit = 1_000;

/** Formats a value on one line: `Map(2) {'a' => 1, 'b' => 2}`, `Acceptor {promised: 3}`, `ƒ step(state, input)`. */
export function describe(value: RemoteObject): string {
  if (value.type === "string") return quote(String(value.value));
  if (value.type === "function") return describeFunction(value.description ?? "");
  if (value.type === "object") return describeObject(value);
  return value.unserializableValue ?? value.description ?? String(value.value);
}

/** The type or class of a value: `number`, `Map`, `Acceptor`. */
export function typeOf({ type, subtype, className }: RemoteObject): string {
  return subtype === "null" ? "null" : (className ?? type);
}

/** The number of elements or entries, which V8 reports only in a description such as `Array(3)`. */
export function sizeOf({ subtype, description = "" }: RemoteObject): number {
  if (!isList(subtype) && !isMapOrSet(subtype)) return 0;
  return Number(/\((\d+)\)$/.exec(description)?.[1] ?? 0);
}

export function isList(subtype: string | undefined): boolean {
  return subtype === "array" || subtype === "typedarray";
}

export function isMapOrSet(subtype: string | undefined): boolean {
  return subtype === "map" || subtype === "set";
}

function describeObject({ subtype, description = "Object", preview }: RemoteObject): string {
  if (subtype === "null") return "null";
  if (subtype === "error") return description.split("\n", 1)[0]!;
  return preview && subtype !== "regexp" && subtype !== "date"
    ? describePreview(preview, description)
    : description;
}

function describePreview(preview: ObjectPreview, description: string): string {
  const { subtype, overflow, properties, entries = [] } = preview;
  const more = overflow ? ["…"] : [];
  if (isList(subtype)) {
    const elements = properties.filter(({ name }) => /^\d+$/.test(name)).map(describeProperty);
    const name = /^Array\(\d+\)$/.test(description) && !overflow ? "" : `${description} `;
    return `${name}[${[...elements, ...more].join(", ")}]`;
  }
  if (isMapOrSet(subtype)) {
    const shown = entries.map(({ key, value }) =>
      key ? `${describeInner(key)} => ${describeInner(value)}` : describeInner(value),
    );
    return `${description} {${[...shown, ...more].join(", ")}}`;
  }
  if (subtype === "promise") return `${description} {${describePromise(properties)}}`;
  const shown = properties.map((property) => `${property.name}: ${describeProperty(property)}`);
  const name = description === "Object" ? "" : `${description} `;
  return `${name}{${[...shown, ...more].join(", ")}}`;
}

/** The state of a promise, with its result. */
function describePromise(properties: readonly PropertyPreview[]): string {
  const findProperty = (name: string): PropertyPreview | undefined =>
    properties.find((property) => property.name === name);
  const state = findProperty("[[PromiseState]]")?.value ?? "pending";
  const result = findProperty("[[PromiseResult]]");
  if (state === "pending" || !result) return state;
  return state === "fulfilled" ? describeProperty(result) : `${state}: ${describeProperty(result)}`;
}

function describeProperty({ type, subtype, value = "" }: PropertyPreview): string {
  if (type === "string") return quote(value);
  if (type === "accessor") return "(…)";
  if (type === "function") return "ƒ";
  if (subtype === "null") return "null";
  return value === "Object" ? "{…}" : value;
}

function describeInner(preview: ObjectPreview): string {
  const { type, subtype, description = "" } = preview;
  if (type === "string") return quote(description);
  if (type === "function") return describeFunction(description);
  if (type !== "object" || subtype === "null") return description;
  return describePreview(preview, description);
}

/** Extracts the signature from a function's description, in which V8 returns the whole source. */
function describeFunction(description: string): string {
  const source = asWritten(description);
  const className = /^class(?:\s+(?!extends\b)([\w$]+))?/.exec(source);
  if (className) return `class ${className[1] ?? "(anonymous)"}`;
  const head = /^(async\s+)?(?:function\s*)?(\*?)\s*([^\s(=]*)\s*(\([^)]*\))?/.exec(source);
  const [, async = "", star = "", name = "", parameters = ""] = head ?? [];
  const bare = parameters === "" ? `(${name})` : `${name}${parameters}`;
  // Node's type stripping leaves spaces where the types were.
  return `${async}ƒ${star} ${bare}`.replace(/\s+([,)])/g, "$1").replace(/\s+/g, " ");
}

function quote(text: string): string {
  return inspect(truncate(text, textLimit), { breakLength: Number.POSITIVE_INFINITY, maxStringLength: null });
}
