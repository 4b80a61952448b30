/** Cuts Markdown into blocks, sentences and pages, without changing its words. */
import MarkdownIt from "markdown-it";

export interface Block {
  /** The name of its token in markdown-it, or `display` for a formula or a picture that stands alone. */
  readonly type: string;
  readonly text: string;
  /** The level of a heading, whose `text` has no marker. */
  readonly level: number;
}

const parser = new MarkdownIt({ html: true });

/** The top-level blocks of a text cell. */
export function blocksOf(source: string): readonly Block[] {
  const lines = source.split("\n");
  const tokens = parser.parse(source, {});
  return tokens.flatMap(({ type: name, level, nesting, map, tag, content }, index) => {
    if (level > 0 || nesting < 0 || map === null) return [];
    const type = name.replace("_open", "");
    if (type === "heading") return { type, text: tokens[index + 1]!.content, level: Number(tag.slice(1)) };
    if (type === "fence" || type === "code_block")
      return { type: "fence", text: content.trimEnd(), level: 0 };
    const text = lines
      .slice(...map)
      .join("\n")
      .trim();
    return {
      type: type === "paragraph" && /^(\$\$|\\begin|!\[)/.test(text) ? "display" : type,
      text,
      level: 0,
    };
  });
}

export const countWords = (text: string): number =>
  text
    .replaceAll(/\]\([^)\s]*\)/g, "")
    .split(/[\s|]+/)
    .filter((word) => /[\p{L}\p{N}]/u.test(word)).length;

/** The sentences of a paragraph. Those that share emphasis, code, a formula, a link or parentheses count as one. */
export function sentencesOf(paragraph: string): readonly string[] {
  const sentences: string[] = [];
  for (const piece of paragraph.split(/(?<=[.?!](?:\*{1,2}|["”)])?)\s+(?=[A-Z*`$"“[(])/))
    sentences.push(isUnfinished(sentences.at(-1) ?? "") ? `${sentences.pop()} ${piece}` : piece);
  return sentences;
}

function isUnfinished(text: string): boolean {
  const count = (mark: string): number => text.split(mark).length - 1;
  const isOpen = ["**", "*", "`", "$"].some((mark) => count(mark) % 2 === 1);
  return (
    isOpen || count("(") > count(")") || count("[") > count("]") || /\b(?:e\.g|i\.e|vs|al)\.$/.test(text)
  );
}

const refersBack = /^(?:This|That|These|Those|It|They|Its|Their|Such|We call)\b/;

/** The sentences with bold words. One that refers to its predecessor takes that along. */
export function keySentences(sentences: readonly string[]): readonly string[] {
  const points: string[] = [];
  for (const [index, sentence] of sentences.entries()) {
    if (!sentence.includes("**")) continue;
    const before = sentences[index - 1];
    if (before === undefined || !refersBack.test(sentence)) points.push(sentence);
    else points.push(`${before.includes("**") ? points.pop() : before} ${sentence}`);
  }
  return points;
}

/** The sentences as points. A question, or a short sentence, says too little without the next. */
export function pointsOf(sentences: readonly string[]): readonly string[] {
  const points: string[] = [];
  for (const sentence of sentences) {
    const last = points.at(-1);
    const isIncomplete = last !== undefined && (countWords(last) < 10 || last.endsWith("?"));
    points.push(isIncomplete ? `${points.pop()} ${sentence}` : sentence);
  }
  return points;
}

export const maxWords = 80;
const maxItems = 8;

/** Divides sentences, items or rows into the fewest pages of about equal length. */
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

/** A listing without its imports, cut at blank lines into pages. A longer part than a page is cut anywhere. */
export function pagesOfCode(code: string): readonly string[] {
  const pages: string[][] = [];
  for (const part of code.replaceAll(/^import [^;]*;.*\n?/gm, "").split(/\n\s*\n/)) {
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
