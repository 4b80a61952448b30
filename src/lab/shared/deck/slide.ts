/** A deck is a list of slides, which deck.ts derives from a lesson's cells. All text in it is Markdown. */
import { slugger, type Question } from "../../../kernel/ipynb/browser.ts";
import type { Excerpt } from "./excerpt.ts";
import type { Words } from "./script.ts";

export type Content =
  | {
      readonly kind: "written";
      readonly headline: string;
      readonly isTitle: boolean;
      readonly parts: readonly Part[];
    }
  | { readonly kind: "title"; readonly question: string | null }
  /** A table, a list, a quotation, a formula or a picture. */
  | { readonly kind: "text"; readonly text: string }
  /** Whole cells, as Jupyter's slide marks group them. */
  | { readonly kind: "cells"; readonly parts: readonly ShownCell[] }
  /** Code to read, or to fix if there is a `solution`. */
  | {
      readonly kind: "listing";
      readonly lead: string | null;
      readonly code: string;
      readonly solution?: string;
    }
  | { readonly kind: "poll"; readonly question: Question }
  /** One of a cell's outputs, not counting its knobs. */
  | { readonly kind: "output"; readonly index: number }
  /** A written slide shows one round of a level that has rounds, counted from 0. */
  | { readonly kind: "level"; readonly level: number; readonly round?: number }
  /** A round of the opening game, counted from 0. The last is its finale. */
  | { readonly kind: "round"; readonly round: number };

type OfCell<Kind> = Extract<Content, { readonly kind: Kind }> & { readonly cell: string };

/** What a written slide can have one of. */
export type Picture = OfCell<"output" | "level" | "round">;

export type Part =
  | Words
  | Picture
  | OfCell<"poll" | "listing">
  | { readonly kind: "lines"; readonly excerpts: readonly Excerpt[] }
  | { readonly kind: "problem"; readonly message: string };

export const isPicture = (part: Part): part is Picture =>
  part.kind === "output" || part.kind === "level" || part.kind === "round";

/** What a slide shows of one kind, with the cell that it comes from. */
export function shownOn<Kind extends "poll" | Picture["kind"]>(
  { content, cell }: Slide,
  kind: Kind,
): OfCell<Kind> | undefined {
  const parts = content.kind === "written" ? content.parts : [{ ...content, cell }];
  return parts.find((part) => part.kind === kind) as OfCell<Kind> | undefined;
}

/** One of the cells on a slide. */
export interface ShownCell {
  readonly cell: string;
  /** Its source. Code is in a fence. */
  readonly text: string;
  readonly hasOutputs: boolean;
  /** The number of presses after which it appears. */
  readonly beat: number;
}

export interface Slide {
  /** The fragment of its URL: `cell:rain-run`, and `cell:rain-run/2` for the second slide of that cell. */
  readonly id: string;
  readonly cell: string;
  /** The text of the nearest heading. */
  readonly title: string;
  /** The anchors of the headings that it is under, the outermost first. */
  readonly headings: readonly string[];
  /** The ids of the cells that lead here, although they may have no slide of their own. */
  readonly passedCells: readonly string[];
  /** The paragraphs that the lecturer speaks from. */
  readonly notes: readonly string[];
  /** The keys pass over the slide, and only a link opens it. */
  readonly isHidden: boolean;
  readonly content: Content;
}

/** The index of the first slide for the anchor of a slide, a cell or a heading, or −1 if there is none. */
export function findSlide(slides: readonly Slide[], anchor: string): number {
  const exact = slides.findIndex(({ id }) => id === anchor);
  if (exact !== -1) return exact;
  const cell = /^(?:cell:|lab:text-)([^/]+)/.exec(anchor)?.[1];
  if (cell !== undefined)
    return slides.findIndex((slide) => [slide.cell, ...slide.passedCells].includes(cell));
  // Jupyter's anchors keep the capitals and the punctuation of their headings.
  const slug = slugger()(anchor);
  return slides.findIndex(({ headings }) => headings.includes(anchor) || headings.includes(slug));
}

/** The letter of a choice. */
export const letterOf = (index: number): string => String.fromCharCode(65 + index);
