/** Estimates the size of data as JSON. A part that appears twice counts twice, as it would on a disk or a network. */
import { classOf, fieldOf, isObject, maxDepth, type Fields } from "./kinds.ts";

/** Smaller objects are measured again, which is cheaper than remembering them. */
const minRemembered = 512;

/**
 * A lower bound on the number of characters, or `NaN` if the data contains itself.
 *
 * @param known the sizes of large objects. They keep the time linear even if sharing makes the size exponential.
 */
export function sizeOf(data: unknown, known: WeakMap<object, number>, depth = 0): number {
  if (!isObject(data)) return typeof data === "string" ? data.length + 2 : 1;
  let size = known.get(data);
  if (size !== undefined) return size;
  if (depth > maxDepth) return NaN;
  size = 1;
  if (Array.isArray(data) || isCollection(data)) {
    for (const item of data) if (Number.isNaN((size += sizeOf(item, known, depth + 1) + 1))) return NaN;
  } else {
    for (const key in data) {
      const value = fieldOf(data, key);
      if (value === undefined) continue;
      if (Number.isNaN((size += key.length + 4 + sizeOf(value, known, depth + 1)))) return NaN;
    }
  }
  if (size >= minRemembered) known.set(data, size);
  return size;
}

const isCollection = (data: Fields): data is Fields & Iterable<unknown> =>
  data.constructor !== Object && ["Map", "Set"].includes(classOf(data)!);

/** The path of the innermost field that holds more than half of the data, such as `log.entries`; empty if there is none. */
export function largestField(data: unknown, known: WeakMap<object, number>): string {
  const path: string[] = [];
  const half = sizeOf(data, known) / 2;
  for (let part = data; isObject(part) && !Array.isArray(part) && path.length < 3;) {
    const fields = part;
    const key = Object.keys(fields).find((name) => sizeOf(fields[name], known) > half);
    if (key === undefined) break;
    path.push(key);
    part = fields[key];
  }
  return path.join(".");
}
