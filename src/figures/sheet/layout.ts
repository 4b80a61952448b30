import { fitText, textWidth, wrapText } from "../space-time/svg.ts";
import type { Page, Panel, SheetLayout } from "./geometry.ts";
import { layOutPbft } from "./pbft/layout.ts";
import { isPbft } from "./pbft/sheet.ts";
import {
  columnsIn,
  faultOf,
  hasDelays,
  isPromiseDrawn,
  isProposersView,
  type Column,
  type Sheet,
  type Slot,
} from "./sheet.ts";
import { describeFaultsInLog } from "./words.ts";

const margin = 16;
/** A box that can be tapped has to be higher than its marks need. A log of five nodes fits a slide only with lower ones. */
export const boxHeights = { low: 28, read: 35, tapped: 46 } as const;
export const [footHeight, heldHeight] = [48, 18];
/** On a phone, this share leaves two columns just enough room for words. */
const [pileShare, maxPilePitch] = [0.35, 32];
const [minPitch, maxPitch, rowGap] = [44, 190, 9] as const;
/** Enough for a word such as "pay 150". */
const minLogPitch = 65;
export const [appliedWidth, noteHeight] = [26, 16];
const [slotTitleHeight, slotFootHeight, slotGap, maxNotes] = [30, 56, 12, 4];

/** @param isLive whether the sheet is being played on. Its boxes then stay in place whatever marks appear, and it has no title. */
export function layOutSheet(
  sheet: Sheet,
  maxWidth: number,
  isLive = false,
  boxHeight: number = boxHeights.read,
): SheetLayout {
  const { rows, columns } = sheet;
  const names = rows.map(({ name }) => fitText(name, 14, maxWidth / 4.5));
  const inset = isLive ? 2 : margin;
  const left = inset + 6 + Math.max(textWidth("restarted", 11), ...names.map((name) => textWidth(name, 14)));
  const room = maxWidth - left - margin / 2;
  const page = { names, inset, boxHeight, left: left + 3, room: room - 3, isLive };
  if (sheet.slots !== undefined) return layOutLog(sheet, page);
  if (isPbft(sheet)) return layOutPbft(sheet, page);
  const piled = sheet.pile?.size ?? 0;
  const places = Math.max(piled, sheet.pile?.places ?? 0);
  const pileWidth = Math.min(pileShare * room, places * maxPilePitch);
  const pile = { x: left, pitch: pileWidth / places, places };
  const unpiled = [...columns.keys()].slice(piled);
  const shown = mostInteresting(unpiled, columns, Math.floor((room - pileWidth) / minPitch));
  const pitch = Math.min(maxPitch, (room - pileWidth) / shown.length);
  const gap = pitch < 110 ? 12 : 20;
  const headHeight = isLive || columns.some(({ fault, status }) => fault ?? status) ? 68 : 56;
  const x = (column: number): number =>
    column < piled ? left + column * pile.pitch : left + pileWidth + shown.indexOf(column) * pitch + gap / 2;
  const y = (row: number): number => headHeight + row * (boxHeight + rowGap);
  return {
    width: Math.min(
      maxWidth,
      Math.max(isLive ? 0 : 520, Math.ceil(left + pileWidth + shown.length * pitch + margin / 2)),
    ),
    height: y(rows.length) + (hasDelays(sheet) ? heldHeight : 0) + footHeight,
    inset,
    shown,
    omitted: unpiled.length - shown.length,
    ...(places > 0 && { pile }),
    names,
    boxWidth: pitch - gap,
    boxHeight,
    gap,
    isTight: pitch < 84,
    x,
    y,
    frameOf: (row, column) => ({
      x: x(column),
      width: column < piled ? pile.pitch : pitch - gap,
      ...(row === null ? { y: 4, height: 52 } : { y: y(row), height: boxHeight }),
    }),
  };
}

function layOutLog(sheet: Sheet, page: Page): SheetLayout {
  const { names, inset, boxHeight, left, room, isLive } = page;
  const { rows, columns } = sheet;
  const slots = sheet.slots!;
  const whole = wrapSlots(slots, sheet, page);
  const isAbridged = whole.wrapped.length > 1 && !isLive && !isProposersView(sheet);
  const rest = isAbridged ? slots.find(({ isRest }) => isRest) : undefined;
  const drawn = slots.filter((slot) => slot !== rest);
  const { pitch, wrapped } = rest === undefined ? whole : wrapSlots(drawn, sheet, page);
  const gap = pitch < 110 && !hasBrackets(sheet, isLive) ? 10 : 16;
  const headHeight =
    isLive || columns.some((column) => faultOf(column) ?? column.status === "crashed") ? 68 : 56;
  const y = (row: number): number => headHeight + row * (boxHeight + rowGap);
  const lineHeight = slotTitleHeight + y(rows.length) + slotFootHeight;
  const lines = wrapped.map((panels, nth) => ({ top: slotTitleHeight + nth * lineHeight, panels }));
  const corners = new Map(
    lines.flatMap(({ top, panels }) =>
      panels.flatMap(({ x, shown }) =>
        shown.map((column, nth) => [column, { x: x + nth * pitch + gap / 2, top }] as const),
      ),
    ),
  );
  const right = Math.max(left, ...wrapped.flat().map(({ x, width }) => x + width));
  const width = Math.min(left + room, Math.max(isLive ? 0 : 520, Math.ceil(right))) + margin / 2;
  const faults = describeFaultsInLog(sheet);
  const more = faults.length > maxNotes ? [`… and ${faults.length - maxNotes} more.`] : [];
  const notes = [...faults.slice(0, maxNotes), ...more].flatMap((sentence) =>
    wrapText(sentence, 12, width - 2 * inset),
  );
  const x = (column: number): number => corners.get(column)?.x ?? -pitch;
  return {
    width,
    inset,
    names,
    boxHeight,
    gap,
    lines,
    rest,
    notes,
    x,
    y,
    height: lines.length * lineHeight + notes.length * noteHeight + 4,
    shown: [...corners.keys()],
    omitted: drawn.flatMap((slot) => columnsIn(slot, sheet)).length - corners.size,
    boxWidth: pitch - gap,
    isTight: false,
    isNarrow: pitch < Math.max(110, wordsWidthIn(sheet, isLive, 14) + 50),
    frameOf: (row, column) => ({
      x: x(column),
      y: (corners.get(column)?.top ?? 0) + (row === null ? 4 : y(row)),
      width: pitch - gap,
      height: row === null ? 52 : boxHeight,
    }),
  };
}

/** The width of the longest value. A live sheet assumes one, so that a new value moves nothing. */
const wordsWidthIn = ({ columns }: Sheet, isLive: boolean, size: number): number =>
  Math.max(
    0,
    ...(isLive ? ["pay 150"] : columns.flatMap(({ proposed }) => proposed)).map((value) =>
      textWidth(value, size),
    ),
  );

/** A promise in a box needs room for its arrow. On a live sheet, a new one must move nothing. */
const hasBrackets = (sheet: Sheet, isLive: boolean): boolean =>
  isProposersView(sheet) ||
  (!isLive &&
    sheet.columns.some((column) => column.boxes.some((_, row) => isPromiseDrawn(row, column, sheet))));

/** Fills each line with as many slots as stay legible, and then widens all columns alike. */
function wrapSlots(slots: readonly Slot[], sheet: Sheet, { left, room, isLive, boxHeight }: Page) {
  const isLeaders = isProposersView(sheet);
  // A game needs room for the words on its buttons.
  const padding = boxHeight === boxHeights.tapped ? 28 : hasBrackets(sheet, isLive) ? 34 : 18;
  const min = padding + Math.min(110, Math.max(43, wordsWidthIn(sheet, isLive, 11)));
  const sized = slots.map((slot) => {
    const shown = mostInteresting(
      columnsIn(slot, sheet),
      sheet.columns,
      Math.floor((room - appliedWidth) / minLogPitch),
    );
    // A single column is too narrow for the slot's title and verdict, even if nothing is applied.
    return {
      slot,
      shown,
      count: Math.max(1, shown.length),
      extra: isLeaders && shown.length > 1 ? 0 : appliedWidth,
    };
  });
  const widestIn = (line: typeof sized): number =>
    line.reduce((rest, { extra }) => rest - extra - slotGap, room + slotGap) /
    line.reduce((sum, { count }) => sum + count, 0);
  const lines: (typeof sized)[] = [];
  for (const slot of sized) {
    if (lines.length > 0 && widestIn([...lines.at(-1)!, slot]) >= min) lines.at(-1)!.push(slot);
    else lines.push([slot]);
  }
  const pitch = Math.min(160, ...lines.map(widestIn));
  const wrapped = lines.map((line) => {
    let next = left;
    return line.map(({ slot, shown, count, extra }): Panel => {
      const panel = {
        slot,
        shown,
        x: next,
        width: count * pitch + extra,
        middle: next + (count * pitch) / 2,
      };
      next += panel.width + slotGap;
      return panel;
    });
  });
  return { pitch, wrapped };
}

/** If not all columns fit, the oldest without a vote are left out first. */
function mostInteresting(
  indices: readonly number[],
  columns: readonly Column[],
  count: number,
): readonly number[] {
  const chosenIn = (index: number): string | null | undefined =>
    columns[index]!.verdict.kind === "chosen" ? columns[index]!.verdict.values[0] : undefined;
  const isFirstToChoose = (index: number): boolean =>
    chosenIn(index) !== undefined && indices.find((other) => chosenIn(other) === chosenIn(index)) === index;
  const interestOf = (index: number): number => {
    const { verdict, boxes, falseDecision, slot } = columns[index]!;
    const isBroken = [columns[index]!, ...boxes].some((part) => faultOf(part) ?? part.ring?.isWarning);
    // A slot's verdict needs one column for each chosen value, and its red marks come next.
    if (slot !== undefined && isFirstToChoose(index)) return 4;
    if (slot !== undefined && isBroken) return 3;
    if (index === indices.at(-1) || verdict.kind === "chosen" || isBroken || falseDecision) return 2;
    return boxes.some(({ votes }) => votes.length > 0) ? 1 : 0;
  };
  return indices
    .toSorted((a, b) => interestOf(b) - interestOf(a) || b - a)
    .slice(0, count)
    .sort((a, b) => a - b);
}
