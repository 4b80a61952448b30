/** A sheet as a figure, with a title and a legend. */
import { formatCount } from "../../text/index.ts";
import { drawCaption, drawHeading, drawPage } from "../space-time/canvas.ts";
import { element, round } from "../space-time/svg.ts";
import { boxHeights, layOutSheet } from "./layout.ts";
import { legendOf } from "./legend.ts";
import { decisionStyle, logSheetStyle, sheetStyle } from "./marks.ts";
import { isPbft } from "./pbft/sheet.ts";
import type { Sheet } from "./sheet.ts";
import type { Scene } from "./columns.ts";
import { drawTable, heightOf } from "./table.ts";
import { describeBrokenRules, describeRest } from "./words.ts";

export interface SheetLook extends Pick<Scene, "values"> {
  readonly title: string;
  readonly alt: string;
  readonly width: number;
}

export function drawSheet(sheet: Sheet, { title, alt, width: maxWidth, values }: SheetLook): string {
  // A name with both a promise and a status below it needs the whole height.
  const isLow = sheet.slots !== undefined && !sheet.rows.some(({ promised, status }) => promised && status);
  const layout = layOutSheet(sheet, maxWidth, false, isLow ? boxHeights.low : boxHeights.read);
  const scene: Scene = { ...layout, sheet, values };
  const { width, omitted, rest } = scene;
  const heading = drawHeading({ title, subtitle: undefined, legend: legendOf(scene) }, width);
  const top = heading.bottom + 8;
  const notes = [rest && describeRest(rest), noteOn(omitted)];
  const caption = drawCaption(
    // The table of PBFT has its own notes.
    isPbft(sheet)
      ? [undefined, undefined]
      : [scene.isTight ? describeBrokenRules(sheet) : undefined, notes.filter(Boolean).join(" ")],
    top + heightOf(scene),
    width,
  );
  return drawPage({
    title,
    alt,
    width,
    height: caption.bottom + 10,
    style: isPbft(sheet) ? sheetStyle : sheet.slots === undefined ? decisionStyle : logSheetStyle,
    content: [
      heading.svg,
      element("g", { transform: `translate(0 ${round(top)})` }, drawTable(scene)),
      caption.svg,
    ],
  });
}

const noteOn = (omitted: number): string | undefined =>
  omitted === 0 ? undefined : `Not shown, for lack of room: ${formatCount(omitted, "ballot")}.`;
