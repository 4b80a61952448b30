import type { ReadonlySignal } from "@preact/signals";
import {
  type Attachments,
  createMarkdown,
  slugger,
  titlesIn,
  type Heading,
} from "../../../kernel/ipynb/browser.ts";
import type { CellModel, ProseCellModel } from "../model/cell.ts";
import { isHuge } from "../../shared/cells.ts";
import { safeHtml } from "../outputs/sanitize.ts";

/**
 * A lesson's headings by cell. They are parsed from the source rather than read from the DOM, because the table of
 * contents must also cover cells that are not rendered.
 */
export type Outline = ReadonlyMap<CellModel, readonly Heading[]>;

export function outlineOf(cells: readonly CellModel[]): Outline {
  const slugFor = slugger();
  const outline = new Map<CellModel, readonly Heading[]>();
  for (const cell of cells) {
    if (cell.kind !== "markdown") continue;
    const shown = titlesOf(cell, cell.shown);
    // Slugs come from the English headings, so that links work in every language.
    const headings = titlesOf(cell, cell.source).map((heading, index) => ({
      ...heading,
      title: shown[index]?.title ?? heading.title,
      slug: slugFor(heading.title),
    }));
    outline.set(cell, headings);
  }
  return outline;
}

type Titles = ReturnType<typeof titlesIn>;

const titleCache = new WeakMap<ReadonlySignal<string>, { readonly text: string; readonly titles: Titles }>();

function titlesOf({ isEditing }: ProseCellModel, source: ReadonlySignal<string>): Titles {
  // While the cell is being edited, do not subscribe, to avoid parsing on every keystroke.
  const text = isEditing.value ? source.peek() : source.value;
  const before = titleCache.get(source);
  if (before?.text === text) return before.titles;
  const titles = isHuge(text) ? [] : titlesIn(text);
  titleCache.set(source, { text, titles });
  return titles;
}

/** Renders one paragraph as sanitised inline HTML. */
export const renderLine = (text: string): string => renderProse(text, []).replaceAll(/^<p>|<\/p>\s*$/g, "");

/** Renders a text cell as sanitised HTML. */
export function renderProse(text: string, headings: readonly Heading[], attachments?: Attachments): string {
  const slugs = headings.map(({ slug }) => slug);
  const { html } = createMarkdown(safeHtml).render(text, slugs, attachments);
  // Take heading anchors out of the tab order, since the contents have the same links.
  return html.replaceAll('<a class="anchor"', '<a tabindex="-1" class="anchor"');
}
