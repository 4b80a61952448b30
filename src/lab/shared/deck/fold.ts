/** Breaks long lines of code between their parts, because a browser would break them at any space. */

/** The longest line of code that leaves the words around it a comfortable size. */
export const slideColumns = 100;

/** Strings, comments, brackets, and the places where a line may break, each of which is the end of its match. */
const token =
  /"(?:\\.|[^"\\])*"|'(?:\\.|[^'\\])*'|`[^`]*`|\/[/*].*|(?<open>[([{])|(?<close>[)\]}])|(?<gap>[,;] | = | (?=&& |\|\| |\?\? )|(?<=\)) (?=[a-z])|(?<=[)\]])(?=\.\w+\())/g;

/** The last of the least deeply nested places at which the first part fits. An assignment counts as half a level. */
function breakIn(line: string, columns: number): number | undefined {
  let [depth, best]: [number, { readonly at: number; readonly rank: number }?] = [0];
  for (const { 0: text, index, groups } of line.matchAll(token)) {
    if (index >= columns) break;
    if (groups!["open"]) depth++;
    else if (groups!["close"]) depth--;
    const rank = depth + (text === " = " ? 0.5 : 0);
    if (groups!["gap"] !== undefined && rank <= (best?.rank ?? Infinity))
      best = { at: index + text.length, rank };
  }
  return best?.at;
}

function foldLine(
  line: string,
  columns: number,
  indent = " ".repeat(line.search(/\S|$/) + 4),
): readonly string[] {
  const at = line.length > columns ? breakIn(line, columns) : undefined;
  if (at === undefined || at <= indent.length || at === line.length) return [line];
  return [line.slice(0, at).trimEnd(), ...foldLine(indent + line.slice(at), columns, indent)];
}

/** A line that has no place to break stays longer than `columns`. */
export const fold = (code: string, columns: number): string =>
  code
    .split("\n")
    .flatMap((line) => foldLine(line, columns))
    .join("\n");
