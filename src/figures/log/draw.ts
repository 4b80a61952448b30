import { formatDuration, type Ballot } from "../../protocols/core/index.ts";
import {
  drawHeading,
  drawNames,
  drawPage,
  namesHeight,
  type Drawn,
  type LegendEntry,
} from "../space-time/canvas.ts";
import { narrowWidth } from "../space-time/layout.ts";
import { element, fitText, group, text, textWidth, tip, wrapText } from "../space-time/svg.ts";
import { logStyle } from "../styles.ts";
import { ballotColours, cellHeight, cellRenderer, contentOf, hatch, isNoOp, type Box } from "./cells.ts";
import {
  ballotsIn,
  cellsIn,
  conflictsIn,
  slotsOf,
  type LogDrawing,
  type LogPanel,
  type LogRow,
} from "./view.ts";

const [defaultLeft, right, rowHeight] = [104, 20, 36] as const;
/** The minimum width in pixels, so that the title and the legend can use the full width of a phone. */
const minWidth = 340;

/** The dimensions of a panel, in pixels. */
interface Layout {
  /** The width of one panel. */
  readonly width: number;
  /** The width of the column of node names. */
  readonly left: number;
  readonly cellWidth: number;
  /** The number of lines in the longest panel title, so that panels side by side stay aligned. */
  readonly lines: number;
}

export function drawLogs<Command>(drawing: LogDrawing<Command>, isNarrow = false): string {
  const { title, subtitle, alt, panels, columns } = drawing;
  const layout = layoutOf(drawing);
  const width = isNarrow ? narrowWidth : columns * layout.width;
  const ballots = ballotsIn(drawing);
  const heading = drawHeading({ title, subtitle, legend: legendOf(drawing, ballots) }, width);
  let y = heading.bottom + 6;
  let bottom = y;
  const content = panels.map((panel, position) => {
    const column = position % columns;
    if (column === 0) y = bottom;
    const drawn = (isNarrow ? drawNarrowPanel : drawPanel)(panel, y, { ...drawing, ...layout }, ballots);
    bottom = Math.max(bottom, drawn.bottom + 14);
    return column === 0
      ? drawn.svg
      : element("g", { transform: `translate(${column * layout.width},0)` }, drawn.svg);
  });
  return drawPage({ title, alt, width, height: bottom, style: logStyle, content: [heading.svg, ...content] });
}

function layoutOf<Command>(drawing: LogDrawing<Command>): Layout {
  const { columns, from, to, panels } = drawing;
  const slots = to - from + 1;
  if (columns > 1) {
    const width = Math.floor(drawing.width / columns);
    const names = panels.flatMap(({ rows }) => rows.map((row) => textWidth(nameOf(row), 12)));
    const left = Math.min(defaultLeft, Math.max(56, ...names.map((name) => name + 22)));
    const lines = Math.max(...panels.map((panel) => labelOf(panel, width).length));
    return { width, left, lines, cellWidth: Math.min(56, (width - left - right) / slots) };
  }
  const preferredCellWidth = cellWidthFor(drawing);
  const needed = defaultLeft + right + slots * preferredCellWidth;
  const width = Math.min(drawing.width, Math.max(minWidth, needed));
  const cellWidth = Math.min(preferredCellWidth, (width - defaultLeft - right) / slots);
  return { width, left: defaultLeft, lines: 1, cellWidth };
}

const labelOf = <Command>({ at, words }: LogPanel<Command>, width: number): readonly string[] =>
  wrapText(`${formatDuration(at)}${words === undefined ? "" : `: ${words}`}`, 13, width - 32);

/** The cell width that fits the longest entry, clamped to between 56 and 112 pixels. */
function cellWidthFor<Command>(drawing: LogDrawing<Command>): number {
  const cells = drawing.panels.flatMap(({ rows }) => rows.flatMap(({ cell }) => slotsOf(drawing).map(cell)));
  const widths = cells.map((logCell) =>
    "entry" in logCell ? textWidth(contentOf(logCell.entry, drawing.words), 11) : 0,
  );
  return Math.min(112, Math.max(56, ...widths.map((width) => width + 16)));
}

function drawPanel<Command>(
  panel: LogPanel<Command>,
  above: number,
  drawing: LogDrawing<Command> & Layout,
  ballots: readonly Ballot[],
): Drawn {
  const { from, width, left, cellWidth, speech: terms, hasChosen } = drawing;
  const slots = slotsOf(drawing);
  const x = (slot: number): number => left + (slot - from) * cellWidth;
  const { cellAt, chosenAt, numberAt } = cellRenderer(panel, drawing, ballots);
  const labelLines = labelOf(panel, width);
  const lines = Math.max(labelLines.length, drawing.lines);
  const spans = drawSpans(drawing, x, above + 17 * lines + 6);
  const top = above + 17 * (lines - 1) + (spans === "" ? 0 : spanHeight + 6);
  const header = slots.map((slot) => numberAt(slot, x(slot) + cellWidth / 2, top + 36));
  const cellBounds = (slot: number, y: number): Box => ({
    x: x(slot) + 2,
    y,
    width: cellWidth - 4,
    height: cellHeight,
  });
  const rowTop = (row: number): number => top + 44 + row * rowHeight;
  const rows = panel.rows.map((row, index) =>
    group(row.isUp ? "row" : "row down", [
      text("name", left - 10, rowTop(index) + cellHeight / 2, fitText(nameOf(row), 12, left - 20)),
      ...slots.map((slot) => cellAt(row, slot, cellBounds(slot, rowTop(index)))),
    ]),
  );
  const chosenTop = rowTop(panel.rows.length) + 5;
  const chosen = hasChosen
    ? group("row", [
        text("note", left - 10, chosenTop + cellHeight / 2, "chosen"),
        ...slots.map((slot) => chosenAt(slot, cellBounds(slot, chosenTop))),
      ])
    : "";
  const slotWord = text("note", left - 10, top + 32, terms.place);
  const labels = labelLines.map((words, position) => text("panel", 16, above + 16 + 17 * position, words));
  const svg = group("", [...labels, spans, slotWord, ...header, ...rows, chosen]);
  return { svg, bottom: hasChosen ? chosenTop + rowHeight : chosenTop - 5 };
}

const spanHeight = 20;

function drawSpans<Command>(
  { spans, from, to }: LogDrawing<Command>,
  x: (slot: number) => number,
  y: number,
): string {
  const drawn = spans.flatMap((span, position) => {
    const [begin, end] = [Math.max(span.from, from), Math.min(spans[position + 1]?.from ?? to + 1, to + 1)];
    if (begin >= end) return [];
    const bounds = { x: x(begin) + 2, y, width: x(end) - x(begin) - 4, height: spanHeight };
    return group("span", [
      tip(span.words),
      element("rect", { ...bounds, rx: 3 }),
      text("what", bounds.x + bounds.width / 2, y + 14, fitText(span.words, 11, bounds.width - 6)),
    ]);
  });
  return drawn.join("");
}

/** The layout for narrow screens, with a column for each node and a row for each slot. */
function drawNarrowPanel<Command>(
  panel: LogPanel<Command>,
  above: number,
  drawing: LogDrawing<Command>,
  ballots: readonly Ballot[],
): Drawn {
  const { from, speech: terms, hasChosen, spans } = drawing;
  const [left, width] = [40, narrowWidth - 48];
  const { cellAt, chosenAt, numberAt } = cellRenderer(panel, drawing, ballots);
  const names = [...panel.rows.map(nameOf), ...(hasChosen ? ["chosen"] : [])];
  const columnWidth = width / names.length;
  const lanes = names.map((_, position) => left + columnWidth * (position + 0.5));
  const labels = labelOf(panel, narrowWidth).map((words, position) =>
    text("panel", 16, above + 16 + 17 * position, words),
  );
  const head = above + 17 * labels.length + namesHeight(names, columnWidth) + 8;
  let y = head;
  const rows: string[] = [];
  for (const slot of slotsOf(drawing)) {
    const span = spans.find((candidate) => Math.max(candidate.from, from) === slot);
    if (span !== undefined) {
      const box = element("rect", { x: left, y: y + 1, width, height: 18, rx: 3 });
      rows.push(group("span", [box, text("what", left + width / 2, y + 14, fitText(span.words, 11, width))]));
      y += spanHeight + 2;
    }
    const box = { y, width: columnWidth - 3, height: cellHeight };
    const cellBounds = (column: number): Box => ({ x: left + columnWidth * column + 1.5, ...box });
    rows.push(
      numberAt(slot, left / 2, y + 20),
      ...panel.rows.map((row, column) =>
        group(row.isUp ? "row" : "row down", [cellAt(row, slot, cellBounds(column))]),
      ),
      hasChosen ? chosenAt(slot, cellBounds(panel.rows.length)) : "",
    );
    y += rowHeight - 2;
  }
  const heads =
    text("slot", left / 2, head - 6, terms.place) + drawNames(names, lanes, head - 6, columnWidth);
  return { svg: group("", [...labels, heads, ...rows]), bottom: y };
}

const nameOf = <Command>({ name, isUp }: LogRow<Command>): string => (isUp ? name : `${name} †`);

function legendOf<Command>(drawing: LogDrawing<Command>, ballots: readonly Ballot[]): readonly LegendEntry[] {
  const { names, panels, speech: terms } = drawing;
  const cells = cellsIn(drawing);
  const colourOf = ballotColours(drawing);
  const bounds: Box = { x: 2, y: -7, width: 28, height: 14 };
  const box = (className: string, more = ""): string =>
    element("g", { class: `cell ${className}` }, element("rect", { class: "box", ...bounds, rx: 3 }) + more);
  const hatched = element("path", { class: "hatch", d: hatch(bounds) });
  const has = (kind: string): boolean => cells.some((cell) => cell.kind === kind);
  const entries = [
    [has("accepted"), box("accepted key"), terms.kept],
    [has("applied"), box("applied key"), terms.settled],
    [cells.some((cell) => "entry" in cell && isNoOp(cell.entry)), box("accepted key", hatched), "no-op"],
    [panels.some((panel) => conflictsIn(panel).size > 0), box("applied key bad"), "conflict"],
    [has("cut"), box("cut"), "compacted into a snapshot"],
  ] as const;
  return [
    ...entries.flatMap(([isPresent, sample, words]) => (isPresent ? { sample, words } : [])),
    ...ballots.map((ballot, index) => ({
      sample: box(`applied ${colourOf(index)}`),
      words: terms.attempt(ballot, names[ballot.node] ?? "?"),
    })),
  ];
}
