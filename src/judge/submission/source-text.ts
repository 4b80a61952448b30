/**
 * Inspects source text without a parser: what it declares, and how chat programs and word processors have mangled it.
 */

import type { AnyPort } from "../core/index.ts";

const declaration = "(async\\s+)?(function|const|let|var|class)[\\s*]+";

/** Whether code declares a name at its top level. */
export const declares =
  (name: string) =>
  (code: string): boolean =>
    new RegExp(`^(export\\s+)?(default\\s+)?${declaration}${name}\\b`, "m").test(code);

/** Whether code declares every function that an exercise asks for. */
export const declaresExports = (port: Pick<AnyPort, "exports">, code: string): boolean =>
  port.exports.every((name) => declares(name)(code));

const quoted =
  /"(?:\\.|[^"\\\n])*"?|'(?:\\.|[^'\\\n])*'?|`(?:\\[\s\S]|[^`\\])*`?|\/\/.*|\/\*[\s\S]*?(?:\*\/|$)/g;

/** Blanks out strings and comments, preserving line numbers. */
const withoutStringsAndComments = (text: string): string =>
  text.replace(quoted, (part) => part.replaceAll(/[^\n]/g, " "));

/** Extracts a pasted program from a code fence and HTML escaping, preserving line numbers. */
export function unwrapPasted(text: string, exports: readonly string[]): string {
  const program = inFence(text, exports);
  return /&(?:lt|gt|amp);/.test(withoutStringsAndComments(program)) ? decodeEntities(program) : program;
}

const entities: Readonly<Record<string, string>> = { lt: "<", gt: ">", amp: "&", quot: '"', "#39": "'" };

const decodeEntities = (text: string): string =>
  text.replace(/&(lt|gt|amp|quot|#39);/g, (_, name: string) => entities[name]!);

/** Text copied from a chat may have the program in a code fence, with a greeting around it. */
function inFence(text: string, exports: readonly string[]): string {
  const lines = text.split("\n");
  const [from = -1, to = lines.length, ...more] = lines.flatMap((line, index) =>
    /^\s*(?:```|~~~)\s*\w*\s*$/.test(line) ? [index] : [],
  );
  if (from === -1 || more.length > 0) return text;
  const isInside = (index: number): boolean => index > from && index < to;
  const kept = (isKept: (index: number) => boolean): string =>
    lines.map((line, index) => (isKept(index) ? line : "")).join("\n");
  const [inside, outside] = [kept(isInside), kept((index) => !isInside(index))];
  const isThere = (code: string): boolean => exports.some((name) => declares(name)(code));
  // Unwrap only if the solution is inside the fence and not outside, because a fence may also surround an example in a
  // comment.
  return isThere(inside) && !isThere(outside) ? inside : text;
}

const typographicMarks: readonly (readonly [characters: string, what: string, instead: string])[] = [
  ["“”„‟«»", "a word processor's quote", '"'],
  ["‘’‚‛", "a word processor's quote", "'"],
  ["−–—", "a word processor's dash", "-"],
  ["…", "a word processor's ellipsis", "..."],
  ["×", "a typographic symbol", "*"],
  ["≤", "a typographic symbol", "<="],
  ["≥", "a typographic symbol", ">="],
  ["≠", "a typographic symbol", "!=="],
];

interface TypographicProblem {
  readonly problem: string;
  readonly line: number;
}

/** The first character that a word processor has put in place of one that a program needs; null if there is none. */
export function findTypographicMark(text: string): TypographicProblem | null {
  const code = withoutStringsAndComments(text);
  const at = code.search(/[“”„‟«»‘’‚‛−–—…×≤≥≠]/);
  if (at === -1) return null;
  const [, description, instead] = typographicMarks.find(([characters]) => characters.includes(code[at]!))!;
  return {
    problem: `${code[at]} is ${description}; type ${instead} instead`,
    line: code.slice(0, at).split("\n").length,
  };
}
