// A schedule refers to operations by name. Most names, such as "put x", leave the value to the workload. A literal spells out
// the whole operation as a JSON array, such as ["put","01",""], so that a saved failure means the same in every later version.

/** The name of the operation with this kind and these arguments. */
export const literal = (kind: string, ...strings: readonly string[]): string =>
  JSON.stringify([kind, ...strings]);

/** Bounds the work of running a schedule that comes from a file or a sandbox. */
const maxLength = 10_000;

/** The names that saved failures may contain in place of literals. They are stored data, so they must never be reworded. */
const formerNames = new Map<string, readonly string[]>([
  ['get of the key ""', ["get", ""]],
  ['get of the key "constructor"', ["get", "constructor"]],
  ['get of the key "1"', ["get", "1"]],
  ['get of the key "01"', ["get", "01"]],
  ['put of "0" to the key ""', ["put", "", "0"]],
  ['append of "constructor" to the key "constructor"', ["append", "constructor", "constructor"]],
  ['append of "01" to the key "1"', ["append", "1", "01"]],
  ['append of "2" to the key "1"', ["append", "1", "2"]],
  ['put of "null" to the key "01"', ["put", "01", "null"]],
  ['put of "" to the key "01"', ["put", "01", ""]],
  ['proposal of ""', ["propose", ""]],
  ['proposal of "constructor"', ["propose", "constructor"]],
  ['proposal of "01"', ["propose", "01"]],
]);

/** Returns the kind and the arguments of a literal, or undefined for any other name. */
export function parseLiteral(name: string): readonly string[] | undefined {
  if (!name.startsWith("[") || name.length > maxLength) return formerNames.get(name);
  try {
    const parts = JSON.parse(name) as readonly unknown[];
    return parts.every((part) => typeof part === "string") ? parts : undefined;
  } catch {
    return undefined;
  }
}
