/** Where the stage puts each card, and the tray beside or below it. A row has room for its whole run, so stepping moves nothing. */
import type { Move, NodePicture, Playback } from "../playback/data.ts";
import { layOutCard } from "./card.ts";
import { faceOnMessage, isBlank, pictureOnCard, type Legend } from "./frame.ts";
import { widthOfFace } from "./item.ts";
import { reportHeight } from "./report-card.ts";
import { reportsIn } from "./reports.ts";
import type { Density, Rect } from "./shapes.ts";

/** What a row must have room for. */
export interface RowPlan {
  readonly lane: number;
  /** Every picture that the node shows in the run; none if the row is for its report. */
  readonly pictures: readonly NodePicture[];
  /** The number of lines of items. */
  readonly lines: number;
  /** The width at which all of its messages are easy to read. */
  readonly itemWidth: number;
}

export interface Room {
  readonly width: number;
  /** The height that the rows spread out or close up to fill, as far as they can. */
  readonly height: number;
  /** The number of items in a line. A board sets it, and its cards then have a fixed size, since their future is unknown. */
  readonly columns?: number | undefined;
}

export interface RowLayout {
  readonly card: Rect;
  readonly tray: Rect;
  readonly isBelow: boolean;
  readonly columns: number;
  readonly lines: number;
}

export interface StageLayout {
  readonly width: number;
  readonly height: number;
  readonly rows: ReadonlyMap<number, RowLayout>;
  readonly isNarrow: boolean;
  readonly density: Density;
  /** The space above each card, in which its note appears. */
  readonly gap: number;
}

/** The plans for a recorded run. A node has a tray if anything is ever sent to it or happens to it. */
export function planRows(playback: Playback, moves: readonly Move[]): readonly RowPlan[] {
  const { lanes, cards, letters, beginning, isFog, you } = playback;
  const itemWidth = Math.max(0, ...letters.map((letter) => widthOfFace(faceOnMessage(letter), playback)));
  const updates = moves.flatMap((move) => move.cards ?? []);
  const reporters = new Set(moves.flatMap((move) => [...reportsIn(playback, [move]).keys()]));
  return lanes.flatMap((_, lane) => {
    if (isFog && lane !== you) return reporters.has(lane) ? { lane, pictures: [], lines: 0, itemWidth } : [];
    const shown = new Set([beginning[lane]!, ...updates.flatMap(([of, card]) => (of === lane ? card : []))]);
    const isActive = moves.some((move) => move.lane === lane || move.sends?.some(({ to }) => to === lane));
    const pictures = [...shown].map((card) => pictureOnCard(cards[card]!));
    return { lane, pictures, lines: isActive ? 1 : 0, itemWidth };
  });
}

export const noteHeight = 20;
export const stripHeight = 30;

export const isReport = ({ pictures }: RowPlan): boolean => pictures.length === 0;

export const hasNoFacts = (pictures: readonly NodePicture[]): boolean =>
  pictures.every(({ disk, memory }) => disk.length + memory.length === 0);

/** Whether the trays have to go below the cards. */
export const isNarrowRoom = ({ width, columns = 0 }: Room): boolean => width < Math.max(640, 92 * columns);

/** A board with so few columns has room for them beside its cards, even on a phone. */
export const hasFewColumns = ({ columns = Infinity }: Room): boolean => columns <= 3;
const minPitch = 54;

export function layOutStage(plans: readonly RowPlan[], room: Room, legend: Legend): StageLayout {
  const roomy = layOutRows(plans, room, false, legend);
  if (hasFewColumns(room)) return roomy;
  return roomy.isNarrow && roomy.height > room.height + 1 ? layOutRows(plans, room, true, legend) : roomy;
}

function layOutRows(plans: readonly RowPlan[], room: Room, isDense: boolean, legend: Legend): StageLayout {
  const { width } = room;
  const density = isDense ? "dense" : "roomy";
  const isNarrow = isNarrowRoom(room);
  const isBelow = isNarrow && !hasFewColumns(room);
  const narrowWidth = isBelow ? width : width - 6 - minPitch * room.columns!;
  const maxCardWidth = isNarrow ? narrowWidth : room.columns ? Math.min(400, width * 0.47) : width * 0.56;
  const sizes = plans.map((plan) => sizeOfCard(plan, maxCardWidth, density, legend));
  const cardWidth =
    isNarrow || room.columns ? maxCardWidth : Math.max(220, ...sizes.map((size) => size.width + 24));
  const lineHeight = isDense ? 60 : 66;
  const rows = plans.map((plan, index) => {
    const { pictures, lines } = plan;
    const isStrip = lines === 0 && hasNoFacts(pictures);
    const fullHeight = Math.max(isDense ? 54 : 72, sizes[index]!.height);
    const height = isReport(plan) ? reportHeight : isStrip ? stripHeight : fullHeight;
    return {
      lines,
      card: { width: cardWidth, height },
      height: isBelow ? height + lines * lineHeight : Math.max(height, lines * lineHeight),
    };
  });
  const spare = room.height - 4 - rows.reduce((sum, { height }) => sum + height, 0);
  const gap = Math.max(
    isDense ? 1 : noteHeight,
    Math.min(room.columns && !isNarrow ? 56 : noteHeight, Math.floor(spare / rows.length)),
  );
  let y = Math.min(0, 30 - gap);
  const placed = rows.map(({ lines, card, height }, index) => {
    // A report has no notes.
    y += isReport(plans[index]!) ? 4 : gap;
    const x = isBelow ? 0 : card.width + (isNarrow ? 6 : 14);
    const top = y + (isBelow ? card.height : (height - lines * lineHeight) / 2);
    const pitch = room.columns
      ? 86
      : Math.max(84, Math.min(isNarrow ? 112 : 136, plans[index]!.itemWidth + 10));
    const columns = room.columns ?? Math.max(isNarrow ? 2 : 3, Math.floor((width - x) / pitch));
    const tray = {
      x,
      y: top,
      width: Math.min(width - x, 1.35 * pitch * columns),
      height: lines * lineHeight,
    };
    const row = {
      card: { ...card, x: 0, y: isBelow ? y : y + (height - card.height) / 2 },
      tray,
      isBelow,
      columns,
      lines,
    };
    y += height;
    return [plans[index]!.lane, row] as const;
  });
  return { width, height: y + 4, rows: new Map(placed), isNarrow, density, gap };
}

export function sizeOfCard({ pictures }: RowPlan, maxWidth: number, density: Density, legend: Legend) {
  const cards = pictures.map((picture) => layOutCard(picture, maxWidth, density, legend));
  return {
    width: Math.max(0, ...cards.map(({ width }) => width)),
    height: Math.max(0, ...cards.map(({ height }) => height)),
  };
}

/** The cards alone, in a grid, to go with the space-time diagram. */
export function layOutCards(plans: readonly RowPlan[], width: number, legend: Legend): StageLayout {
  const gap = 6;
  const visible = plans.filter(({ pictures }) => !pictures.every(isBlank));
  const widest = Math.max(170, ...visible.map((plan) => sizeOfCard(plan, 350, "roomy", legend).width));
  const across = Math.max(1, Math.min(visible.length, Math.floor(width / widest)));
  const cardWidth = (width + gap) / across - gap;
  const heights = visible.map((plan) => Math.max(54, sizeOfCard(plan, cardWidth, "roomy", legend).height));
  let bottom = 0;
  const rows = visible.map(({ lane }, index) => {
    const column = index % across;
    const height = Math.max(...heights.slice(index - column, index - column + across));
    if (column === 0) bottom += height + gap;
    const card = { x: column * (cardWidth + gap), y: bottom - height, width: cardWidth, height };
    return [lane, { card, tray: card, isBelow: false, columns: 0, lines: 0 }] as const;
  });
  return { width, height: bottom + 4, rows: new Map(rows), isNarrow: true, density: "roomy", gap };
}

/** The smallest target that a finger hits reliably (WCAG 2.5.5). */
export const minTarget = 44;

/** The rectangle of the item in the given place of a row. */
export function rectOfPlace({ tray, columns, lines }: RowLayout, place: number): Rect {
  const pitch = tray.width / columns;
  const lineHeight = tray.height / lines;
  const width = Math.max(minTarget, pitch - (pitch > 80 ? 10 : 6));
  return {
    x: tray.x + pitch * (place % columns) + (pitch - width) / 2,
    y: tray.y + lineHeight * Math.floor(place / columns) + 5,
    width,
    height: lineHeight - 11,
  };
}
