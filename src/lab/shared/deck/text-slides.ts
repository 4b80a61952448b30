/** The slides of a text cell in a notebook without slide marks. */
import { parseMarkdown } from "../../../kernel/ipynb/browser.ts";
import type { ProseCell } from "../../host/lessons.ts";
import type { Draft } from "./draft.ts";
import { blocksOf, itemsOf, maxWords, paged, type Block } from "./prose.ts";

/** @returns the last paragraph, which states the task if a stub follows. */
export function addText(draft: Draft, { source, slideType }: ProseCell): string | null {
  const blocks = withFoldsMarked(blocksOf(source));
  const isShown = slideType !== "skip" && slideType !== "notes";
  const definitions = blocks.flatMap(({ type, text }) => (type === "definitions" ? text : []));
  for (const [index, block] of blocks.entries()) {
    if (block.type === "heading") draft.beginHeading(block, !isShown);
    else if (isShown) addBlock(draft, block, definitions);
    else if (slideType === "notes") draft.note(block.text);
    if (block.level === 1 && slideType !== "skip") {
      const question = /^\*\*([^*]+)\*\*$/.exec(blocks[index + 1]?.text ?? "")?.[1] ?? null;
      draft.add({ kind: "title", question: isShown ? question : null });
    }
  }
  return isShown && blocks.at(-1)?.type === "paragraph" ? blocks.at(-1)!.text : null;
}

/** Replaces each `<details>` by its summary, followed by blocks of the type `folded`. */
function withFoldsMarked(blocks: readonly Block[]): readonly Block[] {
  let isFolded = false;
  return blocks.flatMap((block) => {
    if (block.type !== "html_block" || !/<\/?details/.test(block.text))
      return isFolded && block.type !== "heading" ? { ...block, type: "folded" } : block;
    isFolded = !block.text.includes("</details");
    const text = block.text.replaceAll(/<\/?details[^>]*>/g, "").replaceAll(/(?<=<\/?)summary/g, "b");
    return text.trim() === "" ? [] : { ...block, type: "summary", text: text.trim() };
  });
}

/** @param definitions those of the cell's links and footnotes, which a slide needs if it refers to them. */
function addBlock(draft: Draft, { type, text }: Block, definitions: readonly string[]): void {
  const show = (pages: readonly string[]): void =>
    draft.addPages(
      pages.map((page) => {
        const used = definitions.filter((one) =>
          one.match(/\[[^\]]+\](?=:)/g)?.some((label) => page.includes(label)),
        );
        return { kind: "text", text: [page, ...used].join("\n\n") };
      }),
    );
  switch (type) {
    case "table": {
      const [head, rule, ...rows] = text.split("\n");
      const pages = rows.length === 0 ? [[]] : paged(rows, maxWords + 20);
      return show(pages.map((page) => [head, rule, ...page].join("\n")));
    }
    case "bullet_list":
    case "ordered_list":
      return show(paged(itemsOf(text)).map((items) => items.join("\n")));
    case "fence":
    case "code_block": {
      const { info, content } = parseMarkdown(text)[0]!;
      return info.trim() === "math" ? show([text]) : draft.addListing(content);
    }
    case "blockquote":
    case "alert":
    case "math_block":
      return show([text]);
    case "paragraph":
    case "html_block":
      return /^\s*\$\$|!\[|<(?:img|svg|table)\b/i.test(text) ? show([text]) : draft.note(text);
    case "folded":
      return addFolded(draft, text);
    case "hr":
      return;
    default:
      return draft.note(text);
  }
}

/** The first folded block after a task is its solution. */
function addFolded(draft: Draft, text: string): void {
  const { last } = draft;
  if (last?.content.kind === "listing" && last.content.solution === "")
    last.content = { ...last.content, solution: text };
  draft.note(text);
}
