import wrapAnsi from "wrap-ansi";

/** A word with the spaces after it. It ends after an opening bracket, but not inside a string or before an arrow. */
const token = /(?:"(?:[^"\\]|\\.)*"| =>|[^ (])+\(* *|\(+ */g;

/**
 * Wraps a line of JavaScript so that it still runs when it is copied from the terminal: lines break only between tokens, and a
 * comment continues as a comment. Only a token that is wider than the terminal is cut.
 */
export function wrapCode(line: string, width: number): readonly string[] {
  const indent = /^ */.exec(line)![0];
  const lines: string[] = [];
  let current = indent;
  let continuation = `${indent}  `;
  for (const word of line.match(token) ?? []) {
    if (current !== indent && (current + word).trimEnd().length > width) {
      lines.push(current.trimEnd());
      current = continuation;
    }
    current += word;
    if (word.startsWith("//")) continuation = `${indent}// `;
  }
  return [...lines, current].flatMap((one) => {
    if (one.length <= width) return one;
    const text = one.trim();
    const prefix = text.startsWith("// ") ? "// " : "";
    const parts = wrapAnsi(text.slice(prefix.length), width - prefix.length, {
      hard: true,
      wordWrap: false,
      trim: false,
    });
    return parts.split("\n").map((part) => prefix + part);
  });
}
