/** Cuts Markdown into blocks and pages, without changing its words. */
import { parseMarkdown } from "../../../kernel/ipynb/browser.ts";

export interface Block {
  /** The name of its token in markdown-it, or `definitions` for those of links and footnotes, which have no token. */
  readonly type: string;
  /** Its Markdown. That of a heading has no marker. */
  readonly text: string;
  /** The level of a heading. */
  readonly level: number;
}

const linesOf = (text: string): readonly string[] => text.split(/\r\n?|\n/);

/** The tokens that begin a block inside `depth` others. */
function tokensAt(depth: number, source: string) {
  let open = 0;
  return parseMarkdown(source).flatMap(({ type, nesting, map, tag }, index, all) => {
    open += nesting;
    if (map === null || nesting < 0 || open - nesting !== depth) return [];
    // The lines of a note box are counted without its `> [!NOTE]`.
    const [from, to] = [map[0] - Number(type === "alert_open"), map[1]];
    return { type: type.replace("_open", ""), from, to, tag, content: all[index + 1]?.content ?? "" };
  });
}

/** The top-level blocks of a text cell. Invariant: each line that is not blank belongs to one of them. */
export function blocksOf(source: string): readonly Block[] {
  const lines = linesOf(source);
  const blocks: Block[] = [];
  let end = 0;
  const takeUntil = (line: number, type: string): void => {
    const text = lines
      .slice(end, line)
      .join("\n")
      .replace(/^\s*\n/, "")
      .trimEnd();
    if (text !== "") blocks.push({ type, text, level: 0 });
    end = line;
  };
  for (const { type, from, to, tag, content } of tokensAt(0, source)) {
    takeUntil(from, "definitions");
    if (type === "heading") blocks.push({ type, text: content, level: Number(tag.slice(1)) });
    else takeUntil(to, type);
    end = to;
  }
  takeUntil(lines.length, "definitions");
  return withElementsWhole(blocks);
}

/** A blank line ends a block of HTML, but not its element. A heading ends both, because it begins a section. */
function withElementsWhole(blocks: readonly Block[]): readonly Block[] {
  const whole: Block[] = [];
  let open = 0;
  for (const block of blocks) {
    if (block.type === "heading") open = 0;
    if (open === 0) whole.push(block);
    else whole.push({ ...whole.at(-1)!, text: `${whole.pop()!.text}\n\n${block.text}` });
    if (block.type !== "html_block" && (open === 0 || block.type !== "paragraph")) continue;
    for (const [, slash] of block.text.matchAll(/<(\/?)(?:div|center|table|figure|svg|blockquote)\b/gi))
      open = Math.max(0, open + (slash ? -1 : 1));
  }
  return whole;
}

/** The items of a list with their markers. They are numbered as on the page, so that any of them can begin a slide. */
export function itemsOf(list: string): readonly string[] {
  const lines = linesOf(list);
  const first = Number.parseInt(list, 10);
  const starts = tokensAt(1, list).flatMap(({ type, from }) => (type === "list_item" ? from : []));
  return starts.map((from, nth) =>
    lines
      .slice(from, starts[nth + 1])
      .join("\n")
      .replace(/(?<=^ *)\d+/, (written) => {
        // A wider number would change the indentation that the item's other lines need.
        const number = String(first + nth);
        return number.length === written.length ? number : written;
      }),
  );
}

/** Code as Markdown, in a fence that is longer than any in the code. */
export function fenced(code: string, language = ""): string {
  const fence = (code.match(/`{3,}/g) ?? []).reduce((long, run) => (run < long ? long : `${run}\``), "```");
  return `${fence}${language}\n${code.trimEnd()}\n${fence}`;
}

const countWords = (text: string): number =>
  text
    .replaceAll(/\]\([^)\s]*\)/g, "")
    .split(/[\s|]+/)
    .filter((word) => /[\p{L}\p{N}]/u.test(word)).length;

export const maxWords = 80;
const maxItems = 8;

/** Divides items or rows into the fewest pages of about equal length. */
export function paged(items: readonly string[], limit = maxWords): readonly (readonly string[])[] {
  const lengths = items.map((item) => Math.max(1, countWords(item)));
  const total = lengths.reduce((sum, length) => sum + length, 0);
  const count = Math.max(Math.ceil(total / limit), Math.ceil(items.length / maxItems));
  const pages = Array.from({ length: count }, (): string[] => []);
  let seen = 0;
  for (const [index, length] of lengths.entries()) {
    pages[Math.floor(((seen + length / 2) / total) * count)]!.push(items[index]!);
    seen += length;
  }
  return pages.filter(({ length }) => length > 0);
}

const maxLines = 18;

const imports = /^import (?:[\w\s{},*$]+ from )?["'][^"'\n]+["'];?[ \t]*(?:\/\/.*)?$/gm;

/** The imports that {@link pagesOfCode} leaves out. */
export const importsOf = (code: string): string => (code.match(imports) ?? []).join("\n");

/** A listing without its imports, cut at blank lines into pages. A longer part than a page is cut anywhere. */
export function pagesOfCode(code: string): readonly string[] {
  const pages: string[][] = [];
  for (const part of code.replaceAll(imports, "").split(/\n\s*\n/)) {
    const lines = part.split("\n").filter((line) => line.trim() !== "");
    const last = pages.at(-1);
    if (lines.length > 0 && last && last.length + lines.length < maxLines) last.push("", ...lines);
    else {
      const height = Math.ceil(lines.length / Math.ceil(lines.length / (maxLines + 4)));
      for (let from = 0; from < lines.length; from += height) pages.push(lines.slice(from, from + height));
    }
  }
  return pages.map((lines) => lines.join("\n"));
}
