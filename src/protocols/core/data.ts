import { formatBallot, type Ballot } from "./ballot.ts";
import { dequal } from "dequal/lite";
import { configure } from "safe-stable-stringify";

/** Whether two values of plain data are deeply equal. Properties such as agreement compare values this way. */
export function sameData(a: unknown, b: unknown): boolean {
  return a === b || dequal(a, b);
}

/**
 * An arbitrary but fixed total order on plain data. It lets a set be stored as a sorted array, so that equal sets are
 * equal as data. Returns 0 exactly when {@link sameData} holds.
 */
export function compareData(a: unknown, b: unknown): number {
  if (a === b) return 0;
  const [left, right] = [textOf(a), textOf(b)];
  return left < right ? -1 : Number(left > right);
}

const stringify = configure({ deterministic: true, strict: true });

function textOf(data: unknown): string {
  return stringify(data) ?? "";
}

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
  const entries = Object.entries(data);
  const kind = (data as { readonly kind?: unknown }).kind;
  if (typeof kind !== "string") return entries.length === 0 ? "{}" : `(${pairs(entries, String)})`;
  const rest = entries.filter(([key]) => key !== "kind");
  return rest.length === 0 ? kind : `${kind} (${pairs(rest, String)})`;
}

function pairs<Key>(entries: readonly (readonly [Key, unknown])[], name: (key: Key) => string): string {
  return entries.map(([key, value]) => `${name(key)} ${formatData(value)}`).join(", ");
}

const isBallot = (data: object): data is Ballot =>
  Object.keys(data).length === 2 &&
  "round" in data &&
  "node" in data &&
  typeof data.round === "number" &&
  typeof data.node === "number";

/** A substitute for `Map.groupBy`, which is missing in Node 20, on which a notebook's kernel may run. */
export function groupedBy<Item, Key>(items: Iterable<Item>, keyOf: (item: Item) => Key): Map<Key, Item[]> {
  const groups = new Map<Key, Item[]>();
  for (const item of items) {
    const key = keyOf(item);
    const group = groups.get(key);
    if (group) group.push(item);
    else groups.set(key, [item]);
  }
  return groups;
}

/** @throws RangeError unless every setting is a positive integer or Infinity. */
export function requireCounts(settings: Readonly<Record<string, number>>): void {
  for (const [setting, value] of Object.entries(settings)) {
    if (value >= 1 && (Number.isInteger(value) || value === Infinity)) continue;
    throw new RangeError(`${setting} must be a positive integer or Infinity; got ${value}.`);
  }
}
