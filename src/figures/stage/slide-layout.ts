/** The stage on a slide, which is wide and low, and whose text must not shrink. */
import type { Item, Legend } from "./frame.ts";
import { minLegibleWidth, widthOfFace } from "./item.ts";
import {
  hasNoFacts,
  isReport,
  noteHeight,
  sizeOfCard,
  stripHeight,
  type Room,
  type RowPlan,
  type StageLayout,
} from "./layout.ts";
import { reportHeight } from "./report-card.ts";
import { minScaleOnSlide, textWidth } from "./shapes.ts";
import { layOutCard } from "./card.ts";

const lineHeight = 64;
const minCardWidth = 150;
/** The space between a card and its tray, and between two items. */
const spacing = 10;

/** The most items that a node has at one step, and the width that the widest needs. */
interface Demand {
  readonly count: number;
  readonly pitch: number;
}

/**
 * Divides the width between the cards and their trays, so that as few items as possible are left out.
 *
 * @param steps the items at each step that will be shown.
 * @returns also how many items are left out at worst, or null if the rows do not fit into the room.
 */
export function layOutSlide(
  plans: readonly RowPlan[],
  steps: readonly (readonly Item[])[],
  room: Room,
  legend: Legend,
): (StageLayout & { readonly omitted: number }) | null {
  const demands = plans.map((plan) => demandOf(plan, steps, legend));
  const maxCardWidth = room.width - spacing - Math.max(...demands.map(({ pitch }) => pitch));
  const widths = Array.from(
    { length: (maxCardWidth - minCardWidth) / 20 + 1 },
    (_, nth) => maxCardWidth - 20 * nth,
  );
  const [best] = widths
    .filter((width) => plans.every((plan) => isLegible(plan, width, legend)))
    .map((width) => arrange(plans, demands, width, room, legend))
    .filter(({ height }) => height <= room.height)
    .toSorted((a, b) => a.omitted - b.omitted || a.height - b.height || a.cardWidth - b.cardWidth);
  return best ? { ...placed(best, room), omitted: best.omitted } : null;
}

function demandOf({ lane, lines }: RowPlan, steps: readonly (readonly Item[])[], legend: Legend): Demand {
  const own = lines === 0 ? [] : steps.map((items) => items.filter((item) => item.lane === lane));
  const widths = own
    .flat()
    .map(({ face }) => Math.max(widthOfFace(face, legend, 1), Math.min(200, textWidth(face.word, 12.5) + 6)));
  return {
    count: Math.max(0, ...own.map(({ length }) => length)),
    pitch: spacing + Math.ceil(Math.max(minLegibleWidth, ...widths)),
  };
}

/** Whether a card of this width shrinks neither its plates nor, with `fitted`, a line of text. */
function isLegible(plan: RowPlan, width: number, legend: Legend): boolean {
  if (isReport(plan)) return width >= 400;
  return plan.pictures.every((picture) => {
    const { scale, plates } = layOutCard(picture, width, "slide", legend);
    const isSqueezed = plates.some(({ cells }) => cells.some(({ svg }) => svg.includes('font-size="10')));
    return scale >= minScaleOnSlide && !isSqueezed;
  });
}

function arrange(
  plans: readonly RowPlan[],
  demands: readonly Demand[],
  cardWidth: number,
  room: Room,
  legend: Legend,
) {
  const rows = plans.map((plan, index) => {
    const { count, pitch } = demands[index]!;
    const columns = Math.floor((room.width - cardWidth - spacing) / pitch);
    const isStrip = count === 0 && hasNoFacts(plan.pictures);
    const ownHeight = Math.max(54, sizeOfCard(plan, cardWidth, "slide", legend).height);
    const cardHeight = isReport(plan) ? reportHeight : isStrip ? stripHeight : ownHeight;
    return { lane: plan.lane, count, pitch, columns, cardHeight, lines: Math.min(1, count) };
  });
  type Row = (typeof rows)[number];
  const omittedIn = ({ count, columns, lines }: Row): number => Math.max(0, count - columns * lines);
  const heightOf = ({ cardHeight, lines }: Row): number => Math.max(cardHeight + 3, lines * lineHeight);
  const total = (measure: (row: Row) => number): number => rows.reduce((sum, row) => sum + measure(row), 0);
  // Further lines go to the fullest tray, for as long as there is room.
  for (;;) {
    const spare = room.height - total(heightOf);
    const [fullest] = rows
      .filter((row) => omittedIn(row) > 0)
      .filter((row) => heightOf({ ...row, lines: row.lines + 1 }) - heightOf(row) <= spare)
      .toSorted((a, b) => omittedIn(b) - omittedIn(a));
    if (fullest === undefined) break;
    fullest.lines++;
  }
  return {
    cardWidth,
    rows: rows.map((row) => ({ ...row, height: heightOf(row) })),
    height: total(heightOf),
    omitted: total(omittedIn),
  };
}

function placed({ cardWidth, rows, height }: ReturnType<typeof arrange>, room: Room): StageLayout {
  const gap = Math.min(noteHeight, Math.floor((room.height - height) / rows.length));
  const x = cardWidth + spacing;
  let bottom = 0;
  const layouts = rows.map(({ lane, pitch, columns, lines, cardHeight, height: rowHeight }) => {
    bottom += gap + rowHeight;
    const middle = bottom - rowHeight / 2;
    const card = { x: 0, y: middle - cardHeight / 2, width: cardWidth, height: cardHeight };
    const width = Math.min(room.width - x, 1.3 * pitch * columns);
    const trayHeight = lines * lineHeight;
    const tray = { x, y: middle - trayHeight / 2, width, height: trayHeight };
    return [lane, { card, tray, isBelow: false, columns, lines }] as const;
  });
  return {
    width: room.width,
    height: bottom,
    rows: new Map(layouts),
    isNarrow: false,
    density: "slide",
    gap,
  };
}
