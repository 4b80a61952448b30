/** The slides of a text cell. */
import type { ProseCell } from "../../host/lessons.ts";
import type { Draft } from "./draft.ts";
import {
  blocksOf,
  countWords,
  keySentences,
  maxWords,
  pointsOf,
  paged,
  pagesOfCode,
  sentencesOf,
  type Block,
} from "./prose.ts";

type SlideType = ProseCell["slideType"];

/** @returns the task, if `endsWithTask` and the last paragraph therefore belongs on the slide of the stub that follows. */
export function addText(
  draft: Draft,
  { source, slideType }: ProseCell,
  endsWithTask: boolean,
): string | null {
  const all = withFoldsMarked(blocksOf(source));
  const task = endsWithTask && all.at(-1)?.type === "paragraph" ? all.at(-1)!.text : null;
  const blocks = task === null ? all : all.slice(0, -1);
  const starts = blocks.flatMap(({ type }, index) => (index === 0 || type === "heading" ? index : []));
  for (const [nth, start] of starts.entries())
    addPassage(draft, blocks.slice(start, starts[nth + 1]), slideType);
  return task;
}

/** Replaces each `<details>` by blocks of the type `folded`. */
function withFoldsMarked(blocks: readonly Block[]): readonly Block[] {
  let isFolded = false;
  return blocks.flatMap((block) => {
    if (block.type === "html_block" && /<\/?details/.test(block.text)) {
      isFolded = !block.text.includes("</details");
      return [];
    }
    if (!isFolded || block.type === "heading") return block;
    return { ...block, type: "folded", text: block.type === "fence" ? fenced(block.text) : block.text };
  });
}

const fenced = (code: string): string => `\`\`\`\`ts\n${code}\n\`\`\`\``;

/** @param passage a heading and the blocks up to the next, or the blocks before a cell's first heading. */
function addPassage(draft: Draft, passage: readonly Block[], slideType: SlideType): void {
  const heading = passage[0]!.type === "heading" ? passage[0]! : null;
  let blocks = passage.slice(heading ? 1 : 0);
  if (heading) draft.beginHeading(heading, slideType === "skip" || slideType === "notes");
  if (slideType === "skip") return;
  if (heading?.level === 1) {
    const question = /^\*\*([^*]+)\*\*$/.exec(blocks[0]?.text ?? "")?.[1] ?? null;
    draft.add({ kind: "title", question });
    blocks = blocks.slice(question === null ? 0 : 1);
  }
  if (slideType === "notes") return blocks.forEach(({ text }) => draft.note(text));
  const isWhole = slideType !== undefined || draft.title === "Recap" || draft.isLeftOut;
  const pointsIn = (sentences: readonly string[]): readonly string[] => {
    if (isWhole) return pointsOf(sentences);
    const keys = keySentences(sentences);
    // Text without a heading comments on the figure above it, which stays on the screen.
    return keys.length > 0 || heading === null ? keys : pointsOf(sentences).slice(0, 1);
  };
  let lead: string | null = null;
  for (const [index, block] of blocks.entries()) {
    if (block.type !== "paragraph") {
      addBlock(draft, block, lead, isWhole);
      lead = null;
      continue;
    }
    draft.note(block.text);
    const sentences = sentencesOf(block.text);
    // A short introduction stands above its block as a whole, and a long one by its last sentence.
    const leadLength = !introduces(block, blocks[index + 1])
      ? 0
      : countWords(block.text) <= maxLeadWords
        ? sentences.length
        : 1;
    lead = sentences.slice(sentences.length - leadLength).join(" ") || null;
    const points = pointsIn(sentences.slice(0, sentences.length - leadLength));
    if (points.length > 0) draft.addSentences(points);
  }
}

const maxLeadWords = 60;

/** A paragraph introduces numbered steps, and any table, list or formula into which its last sentence runs on. */
const introduces = ({ text }: Block, next: Block | undefined): boolean =>
  next?.type === "ordered_list" ||
  (next !== undefined && next.type !== "paragraph" && next.type !== "folded" && /[^.?!*"”)]$/.test(text));

function addBlock(draft: Draft, { type, text }: Block, lead: string | null, isWhole: boolean): void {
  switch (type) {
    case "table": {
      const [head, rule, ...rows] = text.split("\n");
      const pages = rows.length === 0 ? [[]] : paged(rows, maxWords + 20);
      return draft.addPages(
        pages.map((page) => ({ kind: "text", lead, text: [head, rule, ...page].join("\n") })),
      );
    }
    case "bullet_list":
    case "ordered_list":
      return addList(draft, text, lead, isWhole);
    case "fence":
      return draft.addPages(pagesOfCode(text).map((code) => ({ kind: "listing", lead, code })));
    case "blockquote":
    case "display":
      return draft.add({ kind: "text", lead, text });
    case "html_block":
      return /<(img|svg|table)\b/.test(text) ? draft.add({ kind: "text", lead, text }) : draft.note(text);
    case "folded":
      return addFolded(draft, text);
  }
}

/** An item that opens with a bold sentence is shown as that sentence, so that a proof becomes its steps. */
function addList(draft: Draft, text: string, lead: string | null, isWhole: boolean): void {
  const items = text.split(/(?:^|\n)(?:[-*+]|\d+[.)]) +/).slice(1);
  const brief = items.map(
    (item) => (isWhole ? undefined : /^\*\*[^*]{15,}[.?]\*\*/.exec(item)?.[0]) ?? item.trim(),
  );
  if (countWords(brief.join(" ")) < countWords(items.join(" "))) draft.note(text);
  const first = /^\d+/.exec(text)?.[0];
  const pages = paged(brief);
  draft.addPages(
    pages.map((page, nth) => {
      const start = first === undefined ? null : Number(first) + pages.slice(0, nth).flat().length;
      return { kind: "points", lead: nth === 0 ? lead : null, items: page, start };
    }),
  );
}

/** The first folded block after a task is its solution. */
function addFolded(draft: Draft, text: string): void {
  const { last } = draft;
  if (last?.content.kind === "listing" && last.content.solution === "")
    last.content = { ...last.content, solution: text };
  else draft.note(text);
}
