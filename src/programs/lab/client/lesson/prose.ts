import type { ReadonlySignal } from "@preact/signals";
import { createMarkdown, slugger, titlesIn, type Heading } from "../../../../notebook/ipynb/browser.ts";
import type { CellModel, ProseCellModel } from "../model/cell.ts";
import { isHuge } from "../../shared/cells.ts";
import { safeHtml } from "../outputs/sanitize.ts";

/** The headings of a lesson by cell. Cells are drawn when they are scrolled to; the contents list all of them. */
export type Outline = ReadonlyMap<CellModel, readonly Heading[]>;

export function outlineOf(cells: readonly CellModel[]): Outline {
  const slugFor = slugger();
  const outline = new Map<CellModel, readonly Heading[]>();
  for (const cell of cells) {
    if (cell.kind !== "markdown") continue;
    const shown = titlesOf(cell, cell.shown);
    // Links to a section work in each language.
    const headings = titlesOf(cell, cell.source).map((heading, nth) => ({
      ...heading,
      title: shown[nth]?.title ?? heading.title,
      slug: slugFor(heading.title),
    }));
    outline.set(cell, headings);
  }
  return outline;
}

type Titles = ReturnType<typeof titlesIn>;

const known = new WeakMap<ReadonlySignal<string>, { readonly text: string; readonly titles: Titles }>();

function titlesOf({ isEditing }: ProseCellModel, source: ReadonlySignal<string>): Titles {
  // What is being written is not rendered at every key.
  const text = isEditing.value ? source.peek() : source.value;
  const before = known.get(source);
  if (before?.text === text) return before.titles;
  const titles = isHuge(text) ? [] : titlesIn(text);
  known.set(source, { text, titles });
  return titles;
}

/** One paragraph as safe HTML that can stand within a line. */
export const renderLine = (text: string): string => renderProse(text, []).replaceAll(/^<p>|<\/p>\s*$/g, "");

/** A text of the lesson as safe HTML. */
export function renderProse(text: string, headings: readonly Heading[]): string {
  const slugs = headings.map(({ slug }) => slug);
  const { html } = createMarkdown(safeHtml).render(text, slugs);
  // The contents have the same links: who goes from link to link need not pass all of them twice.
  return html.replaceAll('<a class="anchor"', '<a tabindex="-1" class="anchor"');
}
