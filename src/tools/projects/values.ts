/** The nth value that a run writes: "a" to "z", then "a1" to "z1", and so on. Even when concatenated, they can be told apart. */
export const nthValue = (nth: number): string =>
  String.fromCodePoint(97 + (nth % 26)) + (nth < 26 ? "" : Math.floor(nth / 26));

export const isNthValue = (text: string): boolean => /^[a-z]\d*$/.test(text);

/** Splits a concatenation of such values. Any other text becomes a part of its own. */
export const valuesIn = (text: string): readonly string[] => text.match(/[a-z]\d*|[^a-z]+/g) ?? [];

/** Formats a result, which may be anything. */
export function quote(result: unknown): string {
  const text = JSON.stringify(result) ?? "undefined";
  return text.length <= 60 ? text : `${text.slice(0, 20)}…${text.slice(-35)}`;
}
