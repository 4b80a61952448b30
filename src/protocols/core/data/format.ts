import { configure } from "safe-stable-stringify";
import { formatBallot, type Ballot } from "../ballot.ts";
import { classOf, innerValueOf, isObject, isPlainObject, orderKey, typesKey } from "./kinds.ts";

/** Formats plain data for people to read: `promise (ballot 2:1, accepted nothing)`. */
export function formatData(data: unknown): string {
  if (data === null || data === undefined) return "nothing";
  if (typeof data === "string") return `“${data}”`;
  if (typeof data === "number" || typeof data === "bigint" || typeof data === "boolean") return `${data}`;
  if (typeof data !== "object") return `a ${typeof data}`;
  if (Array.isArray(data)) return `[${data.map(formatData).join(", ")}]`;
  if (data instanceof Set) return `{${[...data].map(formatData).join(", ")}}`;
  if (data instanceof Map) return `{${pairs([...data], formatData)}}`;
  if (isBallot(data)) return formatBallot(data);
  const entries = Object.entries(data).filter(([key]) => key !== typesKey && key !== orderKey);
  const kind = (data as { readonly kind?: unknown }).kind;
  if (typeof kind !== "string") return entries.length === 0 ? "{}" : `(${pairs(entries, fieldName)})`;
  const rest = entries.filter(([key]) => key !== "kind");
  return rest.length === 0 ? kind : `${kind} (${pairs(rest, fieldName)})`;
}

/** A number does not read as the label of what follows it, unless it has a colon. */
const fieldName = (key: string): string => (/^-?\d+$/.test(key) ? `${key}:` : key);

function pairs<Key>(entries: readonly (readonly [Key, unknown])[], name: (key: Key) => string): string {
  return entries.map(([key, value]) => `${name(key)} ${formatData(value)}`).join(", ");
}

export const isBallot = (data: object): data is Ballot =>
  Object.keys(data).length === 2 &&
  "round" in data &&
  "node" in data &&
  typeof data.round === "number" &&
  typeof data.node === "number";

const stringify = configure({ deterministic: false });

/** Formats any value in a JSON-like form, for error messages. */
export function formatValue(value: unknown): string {
  if (value === undefined) return "nothing";
  if (typeof value === "number") return String(value);
  if (value instanceof Promise) return "a promise";
  return stringify(value, withVisibleContents) ?? `a ${typeof value}`;
}

/** JSON would show all collections as `{}`, and `NaN` as null. */
function withVisibleContents(_: string, value: unknown): unknown {
  if (typeof value === "number" && !Number.isFinite(value)) return String(value);
  if (!isObject(value) || Array.isArray(value) || isPlainObject(value)) return value;
  const inner = innerValueOf(value);
  if (inner === undefined) return `a ${classOf(value)} with private contents, which equals only itself`;
  return inner === null ? value : { [classOf(value)!]: inner };
}

/** Converts a thrown value to a string. A plain object shows its fields. */
export function formatThrown(error: unknown): string {
  try {
    if (isObject(error) && (Array.isArray(error) || !("toString" in error))) return formatValue(error);
    const text = String(error);
    return text === "[object Object]" ? formatValue(error) : text;
  } catch {
    return "a value that cannot be converted to a string";
  }
}
