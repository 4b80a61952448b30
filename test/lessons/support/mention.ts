import { expect } from "vitest";
import { parseNumbers, roundsTo } from "../../../src/kernel/ipynb/fact-check.ts";

/** A number or a name from a run. No text mentions `null` or `undefined`, which stand for a value that the run lacks. */
type Value = number | string | null | undefined;

declare module "vitest" {
  interface Matchers<R> {
    /**
     * The text contains each of these numbers and names, in any order; a value listed twice must occur twice. A number may be
     * spelled out, or rounded to as many digits as the text shows.
     */
    toMention(...values: [Value, ...Value[]]): R;
    /** Like `toMention`, for tables and comparisons, where the order carries the meaning. */
    toMentionInOrder(...values: [Value, ...Value[]]): R;
  }
}

function positionsOf(value: Value, text: string): readonly number[] {
  if (typeof value === "number")
    return parseNumbers(text).flatMap((written) => (roundsTo(value, written) ? [written.index] : []));
  if (!value) return [];
  const escaped = value.replaceAll(/[\\^$.*+?()[\]{}|]/g, String.raw`\$&`);
  const word = new RegExp(String.raw`(?<![\p{L}\p{N}])${escaped}(?![\p{L}\p{N}])`, "giu");
  return [...text.matchAll(word)].map(({ index }) => index);
}

function matchMentions(text: string, values: readonly Value[], isOrdered: boolean) {
  const used: number[] = [];
  const isFree = (position: number): boolean =>
    isOrdered ? position > (used.at(-1) ?? -1) : !used.includes(position);
  const missing = values.filter((value) => {
    const position = positionsOf(value, text).find(isFree);
    if (position !== undefined) used.push(position);
    return position === undefined;
  });
  const list = (some: readonly Value[]): string => some.map(String).join(", ");
  const verdict =
    missing.length === 0
      ? "and the text mentions that"
      : `but the text does not mention ${list(missing)}${isOrdered ? " in that order" : ""}`;
  return {
    pass: missing.length === 0,
    message: () => `The run gives ${list(values)}, ${verdict}:\n\n${text}\n`,
  };
}

expect.extend({
  toMention: (text: string, ...values: readonly Value[]) => matchMentions(text, values, false),
  toMentionInOrder: (text: string, ...values: readonly Value[]) => matchMentions(text, values, true),
});

/** For a text that gives a round figure: `roundTo(102, 10)` is 100. */
export const roundTo = (value: number, step: number): number => Math.round(value / step) * step;
