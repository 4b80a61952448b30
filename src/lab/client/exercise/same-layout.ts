import { diff } from "@codemirror/merge";

/** A TypeScript token or comment, with the whitespace before it. */
interface Token {
  readonly space: string;
  readonly text: string;
}

/**
 * Reformats `code` with the whitespace and quotes of `other` wherever their tokens match, so that a diff of the two
 * shows only differences in content.
 */
export function inLayoutOf(other: string, code: string): string {
  const [model, own] = [tokensOf(other), tokensOf(code)];
  const numbers = new Map<string, number>();
  // Encode each token as one character, so that a string diff compares token sequences.
  const characters = (tokens: readonly Token[]): string =>
    tokens
      .map(({ text }) => {
        const word = text.replaceAll("'", '"');
        if (!numbers.has(word)) numbers.set(word, numbers.size);
        return String.fromCharCode(numbers.get(word)!);
      })
      .join("");
  const laidOut = [...own];
  let [a, b] = [0, 0];
  const copy = (end: number): void => {
    for (; b < end; a++, b++) laidOut[b] = model[a]!;
  };
  for (const { fromB, toA, toB } of diff(characters(model), characters(own))) {
    copy(fromB);
    [a, b] = [toA, toB];
  }
  copy(own.length);
  return laidOut
    .map(({ space, text }) => space + text)
    .join("")
    .trim();
}

const token =
  /(?<space>\s*)(?<text>\/\/.*|\/\*[^]*?\*\/|`(?:\\.|[^`\\])*`|"(?:\\.|[^"\\\n])*"|'(?:\\.|[^'\\\n])*'|[\w$]+|\S)/gs;

const tokensOf = (code: string): readonly Token[] =>
  [...code.matchAll(token)].map(({ groups }) => ({ space: groups!["space"]!, text: groups!["text"]! }));

/** Removes import statements, which would only add noise to a diff. */
export const withoutImports = (code: string): string =>
  code.replaceAll(/^import\b[^"']*["'][^"'\n]*["'];?[ \t]*\n/gm, "").trim();
