import {
  emptyArray,
  isSparseArray,
  itemsFrom,
  sameData,
  withItem,
  type SparseArray,
} from "../../protocols/core/index.ts";
import type { Json } from "./plain-data.ts";

/** Returns an expression for an object that already has a name, such as `r1.state`. */
type NameOf = (data: object) => string | undefined;

/**
 * Plain data as JavaScript source. The encodings of plain-data.ts become the `Map`, `Set` or object that they stand for, and a
 * sparse array becomes the calls of `paxoslab/core` that build it.
 */
export function literal(data: unknown, nameOf: NameOf = () => undefined): string {
  if (typeof data === "string") return JSON.stringify(data);
  if (typeof data !== "object" || data === null) return String(data);
  const name = nameOf(data);
  if (name !== undefined) return name;
  if (Array.isArray(data)) return `[${data.map((item) => literal(item, nameOf)).join(", ")}]`;
  if (isIntactSparseArray(data))
    return itemsFrom(data).reduce(
      (text, { index, item }) => `core.withItem(${text}, ${index}, ${literal(item, nameOf)})`,
      "core.emptyArray",
    );
  const { "@value": scalar, "@class": className, "@items": items, ...fields } = data as Record<string, Json>;
  if (typeof scalar === "string") return scalar;
  if (className === "Map" || className === "Set") return `new ${className}(${literal(items, nameOf)})`;
  const entries = Object.entries(fields).flatMap(([key, value]) =>
    value === undefined
      ? []
      : [`${isIdentifier(key) || isIndex(key) ? key : JSON.stringify(key)}: ${literal(value, nameOf)}`],
  );
  const object = entries.length === 0 ? "{}" : `{ ${entries.join(", ")} }`;
  if (typeof className !== "string") return object;
  const empty =
    className === "Array"
      ? "[]"
      : `Object.create(${className === "null" ? "null" : `${className}.prototype`})`;
  return `Object.assign(${empty}, ${object})`;
}

/** Whether `withItem` builds exactly this object. A solution can return anything, including a damaged tree. */
export function isIntactSparseArray(data: object): data is SparseArray<unknown> {
  if (!(isSparseArray(data) && typeof data.height === "number" && data.height <= 8)) return false;
  try {
    const rebuilt = itemsFrom(data).reduce<SparseArray<unknown>>(
      (array, { index, item }) => withItem(array, index, item),
      emptyArray,
    );
    return sameData(rebuilt, data);
  } catch {
    return false;
  }
}

/**
 * Whether a key can be written as a number. A key such as "007" cannot, because without its quotes it would be a different key.
 */
const isIndex = (key: string): boolean => /^(?:0|[1-9]\d{0,14})$/.test(key);

export const isIdentifier = (name: string): boolean => /^[A-Za-z_$][\w$]*$/.test(name);
