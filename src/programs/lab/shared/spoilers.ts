/**
 * Decides what a lesson hides while a question is unanswered or a game is unplayed: everything up to the next heading.
 *
 * That includes later questions and games, since they build on the hidden explanation. There are three exceptions:
 *
 * - The code that settles a question stays visible, because the question may be about it. Only its outputs are hidden.
 * - The hidden part continues past a subheading directly above that code, and past a cell that is marked as a spoiler.
 * - Questions that directly follow one another are asked together.
 *
 * Invariant: headings are never hidden, so every link in the table of contents has a target.
 */

import type { Notebook } from "../../../notebook/ipynb/browser.ts";
import { isGame, lessonCells } from "./cells.ts";

export interface OutlinedCell {
  readonly role: "text" | "question" | "code" | "folded code" | "game";
  readonly source: string;
  /** Whether this is a question or game that has been neither answered nor skipped. */
  readonly isOpen: boolean;
  /** Whether the reader has come to this question or game directly, and so has left the earlier ones behind. */
  readonly isReached?: boolean;
  /** Whether the author has marked this text as giving the answer away, although it has a heading. */
  readonly isSpoiler?: boolean;
}

/** The cells of a lesson for a reader who has answered nothing. */
export function outlineOf(lesson: Notebook): readonly (OutlinedCell & { readonly id: string })[] {
  return lessonCells(lesson).map((cell) => {
    const isOpen = cell.kind === "code" ? cell.outputs.some(isGame) : cell.rightChoice !== undefined;
    const roles = cell.kind === "code" ? (["code", "game"] as const) : (["text", "question"] as const);
    return { ...cell, isOpen, role: roles[isOpen ? 1 : 0] };
  });
}

/** What is hidden of a cell. `lead` is the text above its first heading, and `body` is all but its headings. */
export type HiddenPart = "all" | "outputs" | "lead" | "body";

interface Spoiler<Cell> {
  readonly part: HiddenPart;
  /** The question or game that the cell would give away. */
  readonly of: Cell;
}

export function findSpoilers<Cell extends OutlinedCell>(
  cells: readonly Cell[],
): ReadonlyMap<Cell, Spoiler<Cell>> {
  const spoilers = new Map<Cell, Spoiler<Cell>>();
  for (const [index, cell] of cells.entries()) {
    if (!cell.isOpen || spoilers.has(cell)) continue;
    for (const [later, part] of hiddenBy(cell, cells.slice(index + 1)))
      if (!spoilers.has(later)) spoilers.set(later, { part, of: cell });
  }
  return spoilers;
}

function* hiddenBy<Cell extends OutlinedCell>(
  open: Cell,
  after: readonly Cell[],
): Generator<readonly [Cell, HiddenPart]> {
  const firstOther = open.role === "question" ? after.findIndex(({ role }) => role !== "question") : 0;
  if (firstOther === -1) return;
  const rest = after.slice(firstOther);
  let hasSeenCode = open.role === "game";
  let isExplaining = hasSeenCode;
  for (const [index, cell] of rest.entries()) {
    if (cell.isReached) return;
    if (isCode(cell)) {
      hasSeenCode = true;
      yield [cell, !isExplaining && cell.role === "code" ? "outputs" : "all"];
      continue;
    }
    isExplaining = hasSeenCode;
    const start = headingStart(cell.source);
    if (start === -1 || cell.isSpoiler) {
      yield [cell, start === -1 ? "all" : "body"];
      continue;
    }
    if (cell.source.slice(0, start).trim() !== "") yield [cell, "lead"];
    const introducesCode = cell.source.startsWith("###", start) && isCode(rest[index + 1]);
    if (isExplaining || !introducesCode) return;
  }
}

const isCode = (cell: OutlinedCell | undefined): boolean =>
  cell !== undefined && cell.role !== "text" && cell.role !== "question";

/** Blanks out fenced code, whose comments may look like headings. Offsets are preserved. */
const withoutFences = (markdown: string): string =>
  markdown.replaceAll(/^```[^]*?^```/gm, ({ length }) => " ".repeat(length));

const headings = /^#{1,6}[ \t].*/gm;

/** The offset of the first heading, or −1 if there is none. */
const headingStart = (markdown: string): number => withoutFences(markdown).search(headings);

/** The Markdown that remains of a partly hidden text cell. */
export function visibleText(markdown: string, hidden: HiddenPart | null): string {
  if (hidden === "lead") return markdown.slice(Math.max(0, headingStart(markdown)));
  return hidden === "body" ? (withoutFences(markdown).match(headings) ?? []).join("\n\n") : markdown;
}
