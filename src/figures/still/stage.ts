import { element } from "../space-time/svg.ts";
import {
  describeCard,
  describeItem,
  drawFrame,
  placeItems,
  stageStyle,
  type Frame,
  type StageLayout,
} from "../stage/index.ts";
import { moved } from "../stage/shapes.ts";
import { imageHtml, onPaper } from "./image.ts";

const margin = 12;

export const stillStageRoom = { width: 800, height: 0 };

const colours = `svg{color:#20262e;--ground:#fff;--soft:#59636e;--sunk:#f4f4f4;--blue:#1a6699;--good:#1f7553;--bad:#a23a32;
--moment:#6f45a8;--value-0:#1a6699;--value-1:#a0551f;--value-2:#1b735a;--value-3:#8d4b7a;--value-4:#756a20;--value-5:#595ca1}`;

/** The stage as an image, whose alternative text says all that it shows. */
export function stillStageHtml(frame: Frame, layout: StageLayout): string {
  const { backdrop, rows } = drawFrame(frame, layout, placeItems(frame.items, layout, new Map()));
  const items = rows.flatMap((row) => row.items.map(({ rect, svg }) => moved(rect.x, rect.y, svg)));
  const drawing = element("g", { class: "drawing" }, [backdrop, ...rows.map(({ svg }) => svg), ...items]);
  const sentences = rows.flatMap((drawn) => [
    `${frame.lanes[drawn.row.lane]}: ${describeCard(drawn.row)}.`,
    ...drawn.items.map(({ item }) => `${describeItem(item)}.`),
  ]);
  const svg = onPaper(layout.width + 2 * margin, layout.height + margin, colours + stageStyle, [
    moved(margin, 2, drawing),
  ]);
  return imageHtml(svg, sentences.join(" "));
}
