/** Where the boxes of PBFT's sheet go. The columns of one view stand close together, and a view-change gets room for its arrow. */
import { formatCount } from "../../../text/index.ts";
import { textWidth, wrapText } from "../../space-time/svg.ts";
import type { Page, SheetLayout } from "../geometry.ts";
import { mainRuleOf, type PbftColumn, type PbftSheet } from "./sheet.ts";
import { describeBrokenPbftRules, ruleLabel } from "./words.ts";

/** A liar's box is higher by a line for its listeners. */
export const listenersHeight = 11;
const [headHeight, footHeight, rowGap, noteHeight] = [62, 46, 12, 16];
const [minBoxWidth, maxBoxWidth, twinGap, rightMargin] = [64, 200, 12, 8];

export function layOutPbft(
  sheet: PbftSheet,
  { names, inset, boxHeight, left, room, isLive }: Page,
): SheetLayout {
  const { rows, columns } = sheet;
  const gap = room < 400 ? 24 : 44;
  const shown = [...columns.keys()]
    .toSorted((a, b) => interestOf(columns[b]!) - interestOf(columns[a]!) || b - a)
    .slice(0, Math.max(1, Math.floor((room + gap) / (minBoxWidth + gap))))
    .sort((a, b) => a - b);
  const gapsBefore = (nth: number): number =>
    shown
      .slice(1, nth + 1)
      .reduce(
        (sum, index, previous) =>
          sum + (columns[index]!.view === columns[shown[previous]!]!.view ? twinGap : gap),
        0,
      );
  const boxWidth = Math.min(maxBoxWidth, (room - gapsBefore(shown.length)) / shown.length);
  const x = (column: number): number =>
    left + shown.indexOf(column) * boxWidth + gapsBefore(shown.indexOf(column));
  const y = (row: number): number =>
    headHeight +
    row * (boxHeight + rowGap) +
    listenersHeight * rows.slice(0, row).filter(({ isLiar }) => isLiar).length;
  const width =
    Math.min(left + room, Math.max(isLive ? 0 : 520, Math.ceil(x(shown.at(-1)!) + boxWidth))) + rightMargin;
  const omitted = columns.length - shown.length;
  const isTight = columns.some((column, index) =>
    column.boxes
      .flatMap((box) => mainRuleOf(box) ?? [])
      .some((rule) => !shown.includes(index) || textWidth(ruleLabel(rule, column), 11) > boxWidth + gap - 4),
  );
  const notes = [
    ...(isTight ? describeBrokenPbftRules(sheet) : []),
    ...(omitted === 0 ? [] : [`Not shown, for lack of room: ${formatCount(omitted, "column")}.`]),
  ].flatMap((sentence) => wrapText(sentence, 12, width - 2 * inset));
  return {
    width,
    height: noteTop(y(rows.length), notes.length),
    inset,
    shown,
    omitted,
    names,
    boxWidth,
    boxHeight,
    gap,
    isTight,
    notes,
    x,
    y,
    frameOf: (row, column) => ({
      x: x(column),
      width: boxWidth,
      ...(row === null
        ? { y: 4, height: headHeight - 8 }
        : { y: y(row), height: y(row + 1) - y(row) - rowGap }),
    }),
  };
}

/** @param feet the top of the columns' feet, below which the notes stand. */
export const noteTop = (feet: number, nth: number): number => feet + footHeight + nth * noteHeight;

/** If not all columns fit, those with an execution or a red mark stay, and then those with the most votes. */
const interestOf = ({ boxes }: PbftColumn): number =>
  boxes.some(({ hasExecuted, brokenRules }) => hasExecuted || brokenRules.length > 0)
    ? 2 * boxes.length + 1
    : boxes.flatMap(({ prepare, commit }) => [prepare, commit]).filter(({ isSent }) => isSent).length;
