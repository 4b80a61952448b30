import { parseSync, type ParseResult, type Program } from "oxc-parser";

export type Lang = "ts" | "tsx" | "js" | "jsx";

/** Parses code as a module. */
export function parse(source: string, lang: Lang = "ts"): ParseResult {
  return parseSync(`cell.${lang}`, source, { lang, sourceType: "module" });
}

/**
 * Parses JavaScript with the `range` fields that scope analysis needs. They account for a third of the parsing time, so
 * this is used only for the few cells that need that analysis.
 */
export function parseWithRanges(code: string): Program {
  return parseSync("cell.js", code, { lang: "js", sourceType: "module", range: true }).program;
}

/** The syntax tree of code; undefined if it has syntax errors. */
export function programOf(source: string, lang: Lang = "ts"): Program | undefined {
  const { program, errors } = parse(source, lang);
  return errors.length > 0 ? undefined : program;
}

/** How to parse a cell, which may contain REPL-style code that is not a valid module. */
export interface CellReading {
  /** `<T>(x)` is a cast in "ts" and an element in "tsx". */
  readonly lang: "ts" | "tsx";
  /**
   * The parentheses to insert around a trailing object literal, in order of position. Only the first line and the last
   * statement get longer.
   */
  readonly insertions: readonly Insertion[];
}

export interface Insertion {
  readonly at: number;
  readonly text: string;
}

/** Every JSX element contains one of these, and other code rarely does. */
export const jsxPattern = /<\/|\/>/;
/** Matches an opening brace where a statement may begin. */
const statementBrace = /(?:^|[;}\n]|\*\/)\s*\{/g;

/**
 * Decides how to parse a cell. As in Node's REPL, a trailing `{ a: 1 }` is an object literal rather than a block with a
 * label. It remains a block if it cannot be an expression or if a semicolon follows.
 */
export function readCell(source: string): CellReading {
  const lang = jsxPattern.test(source) && !programOf(source, "ts") && programOf(source, "tsx") ? "tsx" : "ts";
  if (source.search(statementBrace) < 0) return { lang, insertions: [] };
  const program = programOf(source, lang);
  if (program) {
    const last = program.body.at(-1);
    const literal = last?.type === "BlockStatement" ? parenthesiseFrom(source, last.start, lang) : undefined;
    return { lang, insertions: literal ?? [] };
  }
  const langs = jsxPattern.test(source) ? (["ts", "tsx"] as const) : (["ts"] as const);
  for (const lang of langs) {
    for (const { index, 0: found } of source.matchAll(statementBrace)) {
      const literal = parenthesiseFrom(source, index + found.length - 1, lang);
      if (literal) return { lang, insertions: literal };
    }
  }
  return { lang, insertions: [] };
}

/** Replaces a hashbang in the first line by a comment of the same length. */
export function withoutHashbang(source: string): string {
  return source.startsWith("#!") ? `//${source.slice(2)}` : source;
}

/** The parentheses that turn the rest of the source into an expression, if possible. */
function parenthesiseFrom(
  source: string,
  start: number,
  lang: CellReading["lang"],
): readonly Insertion[] | undefined {
  const before = programOf(source.slice(0, start), lang);
  if (!before) return undefined;
  const expression = programOf(`(${source.slice(start)}\n)`, lang)?.body;
  const [only] = expression ?? [];
  if (expression?.length !== 1 || only?.type !== "ExpressionStatement") return undefined;
  if (only.expression.type !== "ParenthesizedExpression") return undefined;
  const previous = before.body.at(-1);
  return [
    previous ? { at: previous.end, text: ";(" } : { at: 0, text: "(" },
    { at: start + only.expression.expression.end - 1, text: ")" },
  ];
}

type Completeness =
  | { readonly status: "complete" }
  | { readonly status: "incomplete"; readonly indent: string }
  | { readonly status: "invalid" };

/**
 * Sample lines that are appended to code with a syntax error, to test whether more input could complete it. The position
 * of the error is not enough to tell, because some errors are reported far from the end: for example, the parser reads
 * `<T>(x: T) =>` as a cast if no body follows.
 */
const continuations = ["0", "x", "= 0", "{}", "`"];

/** Answers is_complete_request: whether the code can run, needs more lines, or is invalid whatever follows. */
export function isComplete(source: string): Completeness {
  const text = source.trimEnd();
  const [error] = parse(text).errors;
  if (!error) return { status: "complete" };
  const { labels } = error;
  const breaksAtEnd = labels.some(({ start }) => start >= text.length);
  const isOpenEnded = labels.some(
    ({ start, end }) => /^(`|\/\*)/.test(text.slice(start)) && end >= text.length,
  );
  const canContinue =
    breaksAtEnd || isOpenEnded || continuations.some((line) => programOf(`${text}\n${line}`));
  return canContinue ? { status: "incomplete", indent: nextIndent(text) } : { status: "invalid" };
}

/** The indentation of the last line, one level deeper if that line opens a block. */
function nextIndent(text: string): string {
  const lastLine = text.slice(text.lastIndexOf("\n") + 1);
  const indent = /^\s*/.exec(lastLine)?.[0] ?? "";
  return /([{([]|=>|:)$/.test(lastLine) ? `${indent}  ` : indent;
}
