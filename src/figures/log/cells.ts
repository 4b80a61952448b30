import { namesPinned } from "../hues.ts";
import { formatDuration, sameBallot, type Ballot } from "../../protocols/core/index.ts";
import { element, fitText, round, text, textWidth, tip } from "../space-time/svg.ts";
import type { LogEntry, LogTerms } from "./options.ts";
import {
  cellsIn,
  conflictsIn,
  slotsOf,
  type LogCell,
  type LogDrawing,
  type LogPanel,
  type LogRow,
} from "./view.ts";

export const cellHeight = 31;
/** The ballot colours of the style sheet, and those of them that resemble neither pinned colour. */
const colours = { all: [0, 1, 2, 3, 4, 5, 6, 7], spare: [2, 3, 6, 8] };

/** Returns the class that colours the nth ballot of a drawing. */
export function ballotColours<Command>(drawing: LogDrawing<Command>): (nth: number) => string {
  const hasPinned = cellsIn(drawing).some(
    (cell) => "entry" in cell && namesPinned(contentOf(cell.entry, drawing.words)),
  );
  const usable = hasPinned ? colours.spare : colours.all;
  return (nth) => `b${usable[nth % usable.length] ?? -1}`;
}

/** The bounds of a cell, in pixels. */
export interface Box {
  readonly x: number;
  readonly y: number;
  readonly width: number;
  readonly height: number;
}

/** Returns functions that draw a panel's cells at given positions, for use by both the wide and the narrow layout. */
export function cellRenderer<Command>(
  panel: LogPanel<Command>,
  drawing: LogDrawing<Command>,
  ballots: readonly Ballot[],
) {
  const { words, speech: terms } = drawing;
  const colourOf = ballotColours(drawing);
  const conflicts = conflictsIn(panel);
  return {
    numberAt: (slot: number, x: number, y: number): string => {
      const isConflict = conflicts.has(slot);
      return text(isConflict ? "slot bad" : "slot", x, y, `${slot + terms.first}${isConflict ? " ✗" : ""}`);
    },
    cellAt: ({ name, cell }: LogRow<Command>, slot: number, place: Box): string => {
      const logCell = cell(slot);
      const isConflict = conflicts.has(slot) && logCell.kind === "applied";
      const tooltip = `${name}, ${terms.place} ${slot + terms.first}: ${formatCell(logCell, words, terms)}`;
      const content = "entry" in logCell ? [contentOf(logCell.entry, words)] : [];
      return drawCell(logCell, place, { isConflict, ballots, colourOf, content, tooltip, speech: terms });
    },
    /** Draws the entry chosen in a slot, whether or not any node has learned it. */
    chosenAt: (slot: number, place: Box): string => {
      const [entry, ...others] = panel.chosen.get(slot) ?? [];
      const cell: LogCell<Command> = entry === undefined ? { kind: "empty" } : { kind: "applied", entry };
      const content = [...(entry === undefined ? [] : [entry]), ...others].map((item) =>
        contentOf(item, words),
      );
      const tooltip = `chosen in ${terms.place} ${slot + terms.first}: ${content.join(" and also ") || "nothing yet"}`;
      const isConflict = conflicts.has(slot);
      return drawCell(cell, place, { isConflict, ballots, colourOf, content, tooltip, speech: terms });
    },
  };
}

interface CellOptions {
  readonly isConflict: boolean;
  readonly ballots: readonly Ballot[];
  readonly colourOf: (nth: number) => string;
  /** The labels of the cell's entries. There are several only if agreement is violated in this slot. */
  readonly content: readonly string[];
  readonly tooltip: string;
  readonly speech: LogTerms;
}

function drawCell<Command>(cell: LogCell<Command>, place: Box, options: CellOptions): string {
  const { x, y, width, height } = place;
  const middle = x + width / 2;
  const box = element("rect", { class: "box", ...place, rx: 3 });
  if (!("entry" in cell)) {
    return element("g", { class: `m cell ${cell.kind}` }, [tip(options.tooltip), box]);
  }
  const { ballot } = cell.entry;
  const coloured = options.speech.colouredAs?.(ballot) ?? ballot;
  const colour = options.colourOf(options.ballots.findIndex((other) => sameBallot(other, coloured)));
  const [first = "", ...others] = options.content;
  const below =
    others.length > 0
      ? drawContent(`≠ ${others.join(" ≠ ")}`, { ...place, x: middle, y: y + height - 5 })
      : text("by", middle, y + height - 5, options.speech.number(ballot));
  return element("g", { class: `m cell ${cell.kind} ${colour}${options.isConflict ? " bad" : ""}` }, [
    tip(options.tooltip),
    box,
    isNoOp(cell.entry) ? element("path", { class: "hatch", d: hatch(place) }) : "",
    drawContent(first, { ...place, x: middle, y: y + 14 }),
    width < 24 ? "" : below,
  ]);
}

/** Draws a label, compressing it if it is slightly too long and truncating it otherwise. */
function drawContent(content: string, { x, y, width }: Box): string {
  const needed = textWidth(content, 11);
  if (needed <= width - 2 || needed > 1.25 * width)
    return text("what", x, y, fitText(content, 11, width - 2));
  return text("what", x, y, content, { textLength: width - 4, lengthAdjust: "spacingAndGlyphs" });
}

/** Diagonal lines that end at the edges of the cell. */
export function hatch({ x, y, width, height }: Box): string {
  const step = 7;
  const count = Math.floor((width + height) / step);
  return Array.from({ length: count }, (_, index) => {
    const start = (index + 1) * step;
    const [x1, y1] = start <= width ? [x + start, y] : [x + width, y + start - width];
    const [x2, y2] = start <= height ? [x, y + start] : [x + start - height, y + height];
    return `M${round(x1)} ${round(y1)}L${round(x2)} ${round(y2)}`;
  }).join("");
}

/** Summarises the logs at one point in time, for the alt text. */
export function describePanel<Command>(panel: LogPanel<Command>, { place, first }: LogTerms): string {
  const rows = panel.rows.map(({ name, applied, isUp }) =>
    isUp ? `${name} has applied ${applied}` : `${name} is down`,
  );
  const conflicts = [...conflictsIn(panel)].map((slot) => slot + first);
  const problem =
    conflicts.length === 0
      ? ""
      : ` The logs conflict at ${conflicts.map((at) => `${place} ${at}`).join(", ")}.`;
  return `At ${formatDuration(panel.at)}: ${rows.join(", ")}.${problem}`;
}

export const isNoOp = ({ commands, other }: LogEntry<unknown>): boolean =>
  commands.length === 0 && other === undefined;

export function contentOf<Command>(entry: LogEntry<Command>, words: (command: Command) => string): string {
  return entry.other ?? (isNoOp(entry) ? "no-op" : entry.commands.map(words).join(", "));
}

/** Formats a cell as text. An entry in parentheses is accepted but not known to be chosen. */
function formatCell<Command>(
  cell: LogCell<Command>,
  words: (command: Command) => string,
  { number }: LogTerms,
): string {
  if (!("entry" in cell)) return cell.kind === "cut" ? "compacted" : "–";
  const tooltip = `${contentOf(cell.entry, words)} ${number(cell.entry.ballot)}`;
  return cell.kind === "accepted" ? `(${tooltip})` : tooltip;
}

/** The logs as text, one line per node. An entry in parentheses is accepted but not known to be chosen. */
export function formatLogs<Command>(drawing: LogDrawing<Command>): string {
  const { title, panels, from, to, words, speech: terms, hasChosen, spans } = drawing;
  const slots = slotsOf(drawing);
  const chosenIn = ({ chosen }: LogPanel<Command>, slot: number): string =>
    chosen
      .get(slot)
      ?.map((entry) => contentOf(entry, words))
      .join(" AND ") ?? "–";
  const row = ({ name, isUp, cell }: LogRow<Command>): string =>
    `${name}${isUp ? "" : " (down)"}: ${slots.map((slot) => formatCell(cell(slot), words, terms)).join(" | ")}`;
  const lines = panels.flatMap((panel) => [
    `${formatDuration(panel.at)}${panel.words === undefined ? "" : `: ${panel.words}`} (${terms.places} ${from + terms.first} to ${to + terms.first})`,
    ...panel.rows.map((item) => `  ${row(item)}`),
    ...(hasChosen ? [`  chosen: ${slots.map((slot) => chosenIn(panel, slot)).join(" | ")}`] : []),
  ]);
  const above = spans.map((span) => `From ${terms.place} ${span.from + terms.first} on: ${span.words}.`);
  return [title, ...above, ...lines].join("\n");
}
