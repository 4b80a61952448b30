/** Picks lettered lines and whole methods out of a listing. */

export interface ExcerptLine {
  readonly letter: string | null;
  /** Null where lines are left out. */
  readonly code: string | null;
}

export interface Excerpt {
  /** The method from which single lines are taken, or null if it is shown whole. */
  readonly method: string | null;
  readonly lines: readonly ExcerptLine[];
}

interface Line extends ExcerptLine {
  readonly code: string;
  readonly indent: number;
}

/** A letter stands in the indentation of its line. */
function lineOf(text: string): Line {
  const code = text.replace(/^ *[A-Z]: /, (label) => " ".repeat(label.length));
  return { letter: /^ *([A-Z]): /.exec(text)?.[1] ?? null, code, indent: code.search(/\S|$/) };
}

/** The index after the statement or declaration that begins at `start`. */
function endOf(lines: readonly Line[], start: number): number {
  const { indent } = lines[start]!;
  const next = lines.findIndex(
    (line, index) => index > start && line.code.trim() !== "" && line.indent <= indent,
  );
  const closer = lines[next];
  if (closer?.indent === indent && /^\s*[})\]]/.test(closer.code))
    return /[{([]\s*$/.test(closer.code) ? endOf(lines, next) : next + 1;
  return lines.slice(0, closer && next).findLastIndex(({ code }) => code.trim() !== "") + 1;
}

const nameIn = ({ code, indent }: Line): string | undefined =>
  indent > 2
    ? undefined
    : /^\s*(?:(?:export|async|function|override|static|get) )*(?!(?:if|for|while|show)\b)(\w+)\(/.exec(
        code,
      )?.[1];

const dedented = (lines: readonly Line[]): readonly ExcerptLine[] =>
  lines.map(({ letter, code }) => ({ letter, code: code.slice(lines[0]!.indent) }));

/**
 * @param picks capital letters, and names of methods or functions.
 * @returns the excerpts in the listing's order, or the first pick that the listing lacks.
 */
export function excerptsOf(source: string, picks: readonly string[]): readonly Excerpt[] | string {
  const lines = source.split("\n").map(lineOf);
  const missing = picks.find((pick) => !lines.some((line) => line.letter === pick || nameIn(line) === pick));
  if (missing !== undefined) return missing;
  return lines.flatMap((head, start): Excerpt | [] => {
    const method = nameIn(head);
    if (method === undefined) return [];
    const end = endOf(lines, start);
    if (picks.includes(method)) return { method: null, lines: dedented(lines.slice(start, end)) };
    const starts = [...lines.keys()]
      .slice(start, end)
      .filter((index) => picks.includes(lines[index]!.letter ?? ""));
    const picked = starts.flatMap((from, nth) => [
      ...(nth > 0 && endOf(lines, starts[nth - 1]!) < from ? [{ letter: null, code: null }] : []),
      ...dedented(
        lines
          .slice(from, endOf(lines, from))
          .map((line) => ({ ...line, code: line.code.replace(/ +\/\/ .*/, "") })),
      ),
    ]);
    return picked.length === 0 ? [] : { method, lines: picked };
  });
}
