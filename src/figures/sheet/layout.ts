import { fitText, textWidth } from "../space-time/svg.ts";
import type { Frame } from "./marks.ts";
import type { Column, Sheet } from "./sheet.ts";

/** Where the boxes of a sheet go, in pixels. */
export interface SheetLayout {
  readonly width: number;
  /** Where the names begin. */
  readonly inset: number;
  /** The indices of the columns that are drawn. */
  readonly shown: readonly number[];
  readonly names: readonly string[];
  readonly boxWidth: number;
  readonly boxHeight: number;
  /** The space between two columns, in the middle of which a promise is drawn. */
  readonly gap: number;
  /** Whether the columns are too narrow for words, so that values are drawn as shapes alone. */
  readonly isTight: boolean;
  readonly x: (column: number) => number;
  /** Measured from the top of the columns' heads. With the number of rows, it gives the top of the feet. */
  readonly y: (row: number) => number;
  /** The box of a row in a column, or the column's head if the row is null. */
  readonly frameOf: (row: number | null, column: number) => Frame;
}

const margin = 16;
/** A box that can be tapped has to be higher than its marks need. */
export const boxHeights = { read: 35, tapped: 46 } as const;
export const footHeight = 48;
const [minPitch, maxPitch, rowGap] = [44, 190, 9] as const;

/** @param isLive whether the sheet is being played on. Its boxes then stay in place whatever marks appear, and it has no title. */
export function layOutSheet(
  { rows, columns }: Sheet,
  maxWidth: number,
  isLive = false,
  boxHeight: number = boxHeights.read,
): SheetLayout {
  const names = rows.map(({ name }) => fitText(name, 14, maxWidth / 4.5));
  const inset = isLive ? 2 : margin;
  const left = inset + 6 + Math.max(textWidth("restarted", 11), ...names.map((name) => textWidth(name, 14)));
  const room = maxWidth - left - margin / 2;
  const shown = [...columns.keys()]
    .sort((a, b) => interestOf(columns, b) - interestOf(columns, a) || b - a)
    .slice(0, Math.floor(room / minPitch))
    .sort((a, b) => a - b);
  const pitch = Math.min(maxPitch, room / shown.length);
  const gap = pitch < 110 ? 12 : 20;
  const headHeight = isLive || columns.some(({ fault, status }) => fault ?? status) ? 68 : 56;
  const x = (column: number): number => left + shown.indexOf(column) * pitch + gap / 2;
  const y = (row: number): number => headHeight + row * (boxHeight + rowGap);
  return {
    width: Math.min(
      maxWidth,
      Math.max(isLive ? 0 : 520, Math.ceil(left + shown.length * pitch + margin / 2)),
    ),
    inset,
    shown,
    names,
    boxWidth: pitch - gap,
    boxHeight,
    gap,
    isTight: pitch < 84,
    x,
    y,
    frameOf: (row, column) => ({
      x: x(column),
      width: pitch - gap,
      ...(row === null ? { y: 4, height: 52 } : { y: y(row), height: boxHeight }),
    }),
  };
}

/** If not all columns fit, the oldest without a vote are left out first. */
function interestOf(columns: readonly Column[], index: number): number {
  const { verdict, boxes, falseDecision } = columns[index]!;
  const isBroken = [columns[index]!, ...boxes].some(({ fault, ring }) => fault ?? ring?.isWarning);
  if (index === columns.length - 1 || verdict.kind === "chosen" || isBroken || falseDecision) return 2;
  return boxes.some(({ votes }) => votes.length > 0) ? 1 : 0;
}
