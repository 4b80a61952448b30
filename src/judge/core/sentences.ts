import { literal } from "./literal.ts";

/** Data as TypeScript for a sentence, shortened if it is long. */
export function show(data: unknown, maxLength = 240): string {
  const text = literal(data);
  return text.length > maxLength ? `${text.slice(0, maxLength)} …` : text;
}

/** A call with its arguments, if they are short: `parseBallot("3_")`. Otherwise its name. */
export function callText(call: string, args: readonly unknown[]): string {
  const text = `${call}(${args.map((arg) => literal(arg)).join(", ")})`;
  return text.length <= 160 ? text : call;
}

/**
 * Makes untrusted text safe for a sentence in a terminal or a report: removes control characters and marks
 * for the text direction.
 */
export function oneLine(text: string, maxLength = 400): string {
  const clean = text.replaceAll(/[\p{C}\p{Zl}\p{Zp}\s]+/gu, " ");
  return clean.length > maxLength ? `${clean.slice(0, maxLength)} …` : clean;
}
