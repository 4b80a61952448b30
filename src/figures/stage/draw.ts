/** Draws a frame in pieces, which the page turns into buttons and moves, and which a still picture simply joins. */
import { element, group, line, round } from "../space-time/svg.ts";
import { drawCard } from "./card.ts";
import type { Frame, Item, Note, Row } from "./frame.ts";
import { drawItem, hueOfItem } from "./item.ts";
import { noteHeight, rectOfPlace, type RowLayout, type StageLayout } from "./layout.ts";
import type { Places } from "./places.ts";
import { box, fitted, moved, textWidth, written, type Rect } from "./shapes.ts";

export interface DrawnItem {
  readonly item: Item;
  readonly rect: Rect;
  readonly svg: string;
}

export interface DrawnRow {
  readonly row: Row;
  readonly card: Rect;
  /** The x position of the fact off which a refused message bounces. */
  readonly target: number;
  /** The card and its note, in the coordinates of the stage. */
  readonly svg: string;
  /** In reading order. */
  readonly items: readonly DrawnItem[];
}

export interface Drawing {
  /** The trays and the wires. */
  readonly backdrop: string;
  readonly rows: readonly DrawnRow[];
}

export function drawFrame(frame: Frame, layout: StageLayout, places: Places): Drawing {
  const rows = frame.rows.flatMap((row): readonly DrawnRow[] => {
    const place = layout.rows.get(row.lane);
    if (place === undefined) return [];
    const { card, tray, isBelow } = place;
    const { svg, target } = drawCard(row, card, layout.density, frame);
    const own = frame.items.filter(({ lane }) => lane === row.lane);
    const items = own
      .filter(({ key }) => places.has(key))
      .toSorted((a, b) => places.get(a.key)! - places.get(b.key)!)
      .map((item) => {
        const rect = rectOfPlace(place, places.get(item.key)!);
        return { item, rect, svg: drawItem(item, rect, isBelow, layout.density, frame) };
      });
    const omitted = own.length - items.length;
    const more =
      omitted > 0 && place.lines > 0
        ? written("dim end", tray.x + tray.width - 6, tray.y + (isBelow ? -2 : 2), `+${omitted} more`, 11)
        : "";
    const note = row.note && layout.gap >= noteHeight ? drawNote(row.note, target, layout.width) : "";
    return [{ row, card, target: card.x + target, svg: moved(card.x, card.y, svg + note) + more, items }];
  });
  const all = rows.flatMap(({ items }) => items);
  const trays = rows.map(({ row, items }) => drawTray(layout.rows.get(row.lane)!, items));
  const wires = layout.isNarrow ? [] : all.map((drawn) => drawWire(drawn, all, rows, frame));
  return { backdrop: [...trays, ...wires].join(""), rows };
}

function drawTray({ card, tray, isBelow }: RowLayout, items: readonly DrawnItem[]): string {
  if (isBelow) return box("tray", card.width, card.height + tray.height, 11, card.x, card.y);
  const y = card.y + card.height / 2;
  return items.length === 0
    ? ""
    : line("track", card.width + 4, y, Math.max(...items.map(({ rect }) => rect.x)), y);
}

/** The wire from a message's sender. It is left out if it would pass behind another item, and so seem to lead there. */
function drawWire(
  { item, rect }: DrawnItem,
  all: readonly DrawnItem[],
  rows: readonly DrawnRow[],
  frame: Frame,
): string {
  const card = rows.find(({ row }) => row.lane === item.from)?.card;
  if (card === undefined || item.from === item.lane || item.status !== "waiting") return "";
  const down = Math.sign(rect.y - card.y);
  const y = card.y + card.height / 2 + down * (card.height / 2 - 2);
  const isHidden = all.some(
    (other) =>
      other.item.group !== item.group &&
      other.rect.x === rect.x &&
      (other.rect.y - y) * (other.rect.y - rect.y) < 0,
  );
  const d = `M${round(card.width - 10)} ${round(y)}H${round(rect.x + rect.width / 2 - 9)}q9 0 9 ${9 * down}V${round(rect.y + rect.height / 2)}`;
  return isHidden ? "" : element("path", { class: `wire ${hueOfItem(item, frame)}`, d });
}

function drawNote({ tone, text }: Note, target: number, maxWidth: number): string {
  const width = Math.min(maxWidth, textWidth(text, 13.5) + 12);
  const x = Math.max(0, Math.min(target - width / 2, maxWidth - width));
  return group(`remark ${tone}`, [
    box("", width, noteHeight + 1, 6, x, 1 - noteHeight),
    element("path", { d: `M${round(target - 6)} 2l6 7 6-7z` }),
    fitted("mid bold", x + width / 2, -4, text, 13.5, width - 6),
  ]);
}
