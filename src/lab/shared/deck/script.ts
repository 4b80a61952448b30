/** Reads the Markdown file of a written deck. docs/lecturing.md describes its format. */
import { learnerPrefix } from "../../../kernel/ipynb/browser.ts";
import { blocksOf, itemsOf } from "./prose.ts";

/** An image whose address names a cell. */
export interface Reference {
  readonly kind: "reference";
  /** The slug of another notebook. */
  readonly lesson: string | null;
  readonly cell: string;
  /** Which of the cell's figures, counted from 1. */
  readonly nth: number;
  /** The letters and methods to show of a listing. */
  readonly picks: readonly string[];
}

export type Words =
  | { readonly kind: "words"; readonly text: string }
  /** It appears on a press. */
  | { readonly kind: "item"; readonly text: string };

export interface ScriptedSlide {
  readonly headline: string;
  readonly isTitle: boolean;
  readonly parts: (Reference | Words)[];
  readonly cues: string[];
}

export interface Anchor {
  readonly cell: string;
  /** The digest of the cells that its slides were written for. */
  readonly digest: string | null;
  readonly slides: ScriptedSlide[];
}

const reference = /^!\[([^\]]*)\]\((?:([^)#]+)\.ipynb)?#cell:([^)/]+)(?:\/(\d+))?\)$/;

/**
 * @param cells the ids of the notebook's cells. A comment is an anchor if it has a digest, or is just one of these. What
 *   precedes the first anchor belongs to the first cell.
 */
export function readScript(markdown: string, cells: readonly string[]): readonly Anchor[] {
  // The page knows the cells of a user's own notebook by longer ids than its file has.
  const idOf = (name: string): string => (cells.includes(learnerPrefix + name) ? learnerPrefix + name : name);
  const anchors: Anchor[] = [{ cell: cells[0] ?? "", digest: null, slides: [] }];
  for (const { type, text, level } of blocksOf(markdown)) {
    const { slides } = anchors.at(-1)!;
    const comment = /^<!--((?:(?!-->)[^])*)-->$/.exec(text)?.[1]!.trim();
    const [, cell = "", digest = null] = /^(\S+)(?: ([0-9a-f]{8}))?$/.exec(comment ?? "") ?? [];
    if (digest !== null || cells.includes(idOf(cell))) anchors.push({ cell: idOf(cell), digest, slides: [] });
    else if (type === "heading") slides.push({ headline: text, isTitle: level === 1, parts: [], cues: [] });
    else {
      if (slides.length === 0) slides.push({ headline: "", isTitle: false, parts: [], cues: [] });
      if (comment === undefined) slides.at(-1)!.parts.push(...partsOf(type, text, idOf));
      else slides.at(-1)!.cues.push(comment);
    }
  }
  return anchors.filter(({ slides }) => slides.length > 0);
}

function partsOf(type: string, text: string, idOf: (name: string) => string): readonly (Reference | Words)[] {
  if (type === "bullet_list")
    return itemsOf(text).map((item) => ({ kind: "item", text: item.replace(/^ *[-*+] +/, "").trim() }));
  const found = text.split("\n").map((line) => reference.exec(line.trim()));
  if (found.includes(null)) return [{ kind: "words", text }];
  return found.map((match) => {
    const [, picks, lesson = null, cell, nth = 1] = match!;
    return {
      kind: "reference",
      lesson,
      cell: lesson === null ? idOf(cell!) : cell!,
      nth: Number(nth),
      picks: picks!.match(/[\w$]+/g) ?? [],
    };
  });
}

/** The slugs of the notebooks from which a deck borrows. */
export const lendersOf = (anchors: readonly Anchor[]): readonly string[] => [
  ...new Set(
    anchors
      .flatMap(({ slides }) => slides.flatMap(({ parts }) => parts))
      .flatMap((part) => (part.kind === "reference" ? (part.lesson ?? []) : [])),
  ),
];
