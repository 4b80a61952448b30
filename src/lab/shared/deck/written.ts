/** Joins a written deck to its notebook. The deck has only words: its figures, polls, code and notes are the notebook's. */
import { gameLevelNumbered } from "../../../course/levels/index.ts";
import { slugger, titlesIn } from "../../../kernel/ipynb/browser.ts";
import type { LessonCell } from "../../host/lessons.ts";
import { notesOfPoll } from "./cell-contents.ts";
import { derivedDeckOf } from "./deck.ts";
import { excerptsOf } from "./excerpt.ts";
import type { Anchor, Reference, ScriptedSlide } from "./script.ts";
import type { Part, Slide } from "./slide.ts";

/** The cells of other notebooks by slug, or why one could not be read. */
export type Lenders = ReadonlyMap<string, readonly LessonCell[] | string>;

/** The key under which a slide refers to a borrowed cell. */
export const borrowedId = (lesson: string, cell: string): string => `${lesson}#${cell}`;

interface Placed {
  readonly cell: LessonCell;
  /** The headings that it is under at its end, the outermost first. */
  readonly headings: readonly { readonly title: string; readonly slug: string }[];
  /** Those that it contains. */
  readonly slugs: readonly string[];
}

/** A heading of the first or second level begins a section. */
function sectionsOf(cells: readonly LessonCell[]): readonly (readonly Placed[])[] {
  const [sections, slugFor] = [[[]] as Placed[][], slugger()];
  let headings: readonly { level: number; title: string; slug: string }[] = [];
  for (const cell of cells) {
    const own = (cell.kind === "code" ? [] : titlesIn(cell.source)).map((one) => ({
      ...one,
      slug: slugFor(one.title),
    }));
    for (const heading of own) headings = [...headings.filter(({ level }) => level < heading.level), heading];
    if (own.some(({ level }) => level <= 2)) sections.push([]);
    sections.at(-1)!.push({ cell, headings, slugs: own.map(({ slug }) => slug) });
  }
  return sections;
}

/** The cells of each anchor: those up to the next anchor within its section, and any before it that have none. */
export function spansOf(
  cells: readonly LessonCell[],
  anchors: readonly Anchor[],
): ReadonlyMap<string, readonly Placed[]> {
  return new Map(
    sectionsOf(cells).flatMap((section) => {
      const starts = [...section.keys()].filter((index) =>
        anchors.some(({ cell }) => cell === section[index]!.cell.id),
      );
      return starts.map(
        (start, nth) =>
          [section[start]!.cell.id, section.slice(nth === 0 ? 0 : start, starts[nth + 1])] as const,
      );
    }),
  );
}

/**
 * The slides in the order of the file. A section that has none keeps its derived slides, which only a link opens. A broken
 * reference spoils only its own slide.
 */
export function writtenDeckOf(
  cells: readonly LessonCell[],
  anchors: readonly Anchor[],
  lenders: Lenders,
): readonly Slide[] {
  const [spans, resolve, counts] = [
    spansOf(cells, anchors),
    resolverOf(cells, lenders),
    new Map<string, number>(),
  ];
  const shown = new Set(anchors.flatMap(({ slides }) => slides.flatMap(cellsShownOn)));
  const written = anchors.flatMap(({ cell, slides }) => {
    const span = spans.get(cell) ?? [];
    const { headings = [] } = span.find((placed) => placed.cell.id === cell) ?? {};
    const lost: readonly Part[] = spans.has(cell)
      ? []
      : [problem(`The anchor "${cell}" is not a cell of this notebook.`)];
    return slides.map((slide, index): Slide => {
      const nth = (counts.get(cell) ?? 0) + 1;
      counts.set(cell, nth);
      const parts = [
        ...lost,
        ...slide.parts.map((part) => (part.kind === "reference" ? resolve(part) : part)),
      ];
      const passed = index === 0 ? span.map((placed) => placed.cell.id).filter((id) => !shown.has(id)) : [];
      const later = index === slides.length - 1 ? span.flatMap(({ slugs }) => slugs) : [];
      return {
        id: nth === 1 ? `cell:${cell}` : `cell:${cell}/${nth}`,
        cell,
        // The footer shows the title, and that of a section may answer its poll.
        title: headings.at(parts.some(({ kind }) => kind === "poll") ? 0 : -1)?.title ?? "",
        headings: [...new Set([...headings.map(({ slug }) => slug), ...later])],
        passedCells: [...passed, ...cellsShownOn(slide)],
        notes: [...slide.cues.map((cue) => `> ${cue}`), ...parts.flatMap(answerTo), ...span.flatMap(proseOf)],
        isHidden: false,
        content: { kind: "written", headline: slide.headline, isTitle: slide.isTitle, parts },
      };
    });
  });
  const covered = new Set([...spans.values()].flat().map(({ cell }) => cell.id));
  const hidden = derivedDeckOf(cells).flatMap((slide) =>
    covered.has(slide.cell) ? [] : { ...slide, isHidden: true },
  );
  const placeOf = (slide: Slide): number => cells.findIndex(({ id }) => id === slide.cell);
  // A hidden slide goes before the first written one that comes later in the notebook.
  return hidden.reduce((slides, slide) => {
    const next = slides.findIndex((other) => !other.isHidden && placeOf(other) > placeOf(slide));
    return slides.toSpliced(next === -1 ? slides.length : next, 0, slide);
  }, written);
}

const cellsShownOn = ({ parts }: ScriptedSlide): readonly string[] =>
  parts.flatMap((part) => (part.kind === "reference" && part.lesson === null ? part.cell : []));

/** A question's answer belongs only to the slide that asks it. */
const proseOf = ({ cell }: Placed): readonly string[] =>
  cell.kind === "code" || cell.rightChoice !== undefined || cell.isOutsideLab
    ? []
    : [cell.source.replace(/^#+ .*\s*/, "")];

const answerTo = (part: Part): readonly string[] => (part.kind === "poll" ? notesOfPoll(part.question) : []);

const problem = (message: string): Part => ({ kind: "problem", message });

function resolverOf(own: readonly LessonCell[], lenders: Lenders): (reference: Reference) => Part {
  const decks = new Map<readonly LessonCell[], readonly Slide[]>();
  return ({ lesson, cell: id, nth, picks }) => {
    const cells = lesson === null ? own : lenders.get(lesson)!;
    if (typeof cells === "string") return problem(`This slide borrows from ${lesson}.ipynb. ${cells}`);
    const cell = cells.find((one) => one.id === id);
    if (cell === undefined)
      return problem(`${lesson === null ? "This notebook" : `${lesson}.ipynb`} has no cell "${id}".`);
    if (picks.length > 0) {
      const excerpts = excerptsOf(cell.source, picks);
      if (typeof excerpts !== "string") return { kind: "lines", excerpts };
      return problem(`The cell "${id}" has no lettered line or method "${excerpts}".`);
    }
    if (!decks.has(cells)) decks.set(cells, derivedDeckOf(cells));
    const contents = decks.get(cells)!.flatMap((slide) => (slide.cell === id ? slide.content : []));
    const key = lesson === null ? id : borrowedId(lesson, id);
    const level = contents.find((one) => one.kind === "level");
    if (level && gameLevelNumbered(level.level)) return { ...level, round: nth - 1, cell: key };
    const figures = contents.filter(
      (one) => one.kind === "poll" || one.kind === "output" || one.kind === "level" || one.kind === "round",
    );
    const content = (figures.length > 0 ? figures : contents.filter((one) => one.kind === "listing"))[
      nth - 1
    ];
    if (content === undefined)
      return problem(`The cell "${id}" has no figure, poll or task${nth === 1 ? "" : ` number ${nth}`}.`);
    return { ...content, cell: key };
  };
}
