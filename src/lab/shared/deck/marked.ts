/** The slides of a notebook with Jupyter's slide marks, divided as nbconvert and RISE divide them. */
import { levelIn } from "../../../kernel/ipynb/browser.ts";
import type { LessonCell, Output } from "../../host/lessons.ts";
import {
  contentsOf,
  markdownOf,
  notesOfCode,
  notesOfPoll,
  questionOf,
  withoutKnobs,
} from "./cell-contents.ts";
import { Outline, type OpenSlide } from "./draft.ts";
import { blocksOf } from "./prose.ts";
import type { Content, ShownCell, Slide } from "./slide.ts";

export function markedDeckOf(cells: readonly LessonCell[]): readonly Slide[] {
  const outline = new Outline();
  const slides: (OpenSlide & { headings: readonly string[] })[] = [];
  // What the cells have left for the latest slide. It waits only while there is none yet.
  const left = { notes: [] as string[], cells: [] as string[], headings: [] as string[] };
  for (const cell of cells) {
    const blocks = cell.kind === "markdown" && !cell.isOutsideLab ? blocksOf(cell.source) : [];
    const [first, ...others] = blocks.filter(({ type }) => type === "heading");
    const { contents, notes } = presentationOf(cell);
    if (first) outline.enter(first, contents.length > 0);
    for (const content of contents) {
      const last = slides.at(-1);
      if (content.kind === "cells" && last?.content.kind === "cells" && cell.slideType !== "slide")
        last.content = continued(last.content.parts, content.parts[0]!, cell.slideType === "fragment");
      else slides.push({ ...outline.place(cell.id), passedCells: [], notes: [], isHidden: false, content });
    }
    for (const heading of [undefined, ...others]) {
      if (heading) outline.enter(heading, contents.length > 0);
      left.headings.push(...outline.headings.map(({ slug }) => slug));
    }
    left.notes.push(...notes);
    left.cells.push(cell.id);
    const last = slides.at(-1);
    if (last === undefined) continue;
    last.notes.push(...left.notes.splice(0));
    last.passedCells.push(...left.cells.splice(0));
    last.headings = [...new Set([...last.headings, ...left.headings.splice(0)])];
  }
  return slides;
}

/** A cell that is not a fragment appears together with the one before it. */
const continued = (parts: readonly ShownCell[], part: ShownCell, isFragment: boolean): Content => ({
  kind: "cells",
  parts: [...parts, { ...part, beat: parts.at(-1)!.beat + Number(isFragment) }],
});

/** Polls and live outputs take the lecturer's keys, so each has a slide to itself. */
function presentationOf(cell: LessonCell): {
  readonly contents: readonly Content[];
  readonly notes: readonly string[];
} {
  if (cell.slideType === "skip" || cell.isOutsideLab) return { contents: [], notes: [] };
  if (cell.slideType === "notes")
    return { contents: [], notes: cell.kind === "code" ? notesOfCode(cell) : markdownOf(cell) };
  const question = questionOf(cell);
  if (question) return { contents: [{ kind: "poll", question }], notes: notesOfPoll(question) };
  const stored = cell.kind === "code" ? cell.outputs : [];
  const outputs = withoutKnobs(stored);
  const isLive = outputs.length < stored.length || outputs.some(isPlayed);
  // Folded code may hold the answer to its game.
  const isFolded = cell.kind === "code" && cell.isFolded === true;
  const [text = ""] = isFolded ? [] : markdownOf(cell);
  const part = { cell: cell.id, text, hasOutputs: !isLive && outputs.length > 0, beat: 0 };
  const live = isLive ? outputs.flatMap(contentsOf) : [];
  const isNeeded = text !== "" || part.hasOutputs || (cell.slideType === "slide" && live.length === 0);
  return {
    contents: isNeeded ? [{ kind: "cells", parts: [part] }, ...live] : live,
    notes: isFolded ? markdownOf(cell) : [],
  };
}

function isPlayed(output: Output): boolean {
  const html = "data" in output ? output.data["text/html"] : undefined;
  return levelIn(html) !== null || String(html).includes('<div class="paxoslab-player">');
}
