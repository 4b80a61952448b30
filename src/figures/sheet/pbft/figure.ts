import type { SheetFigure } from "../../figure.ts";
import { displayable } from "../../mime.ts";
import { drawHeading, drawPage } from "../../space-time/canvas.ts";
import { narrowWidth } from "../../space-time/layout.ts";
import { element, round } from "../../space-time/svg.ts";
import { boxHeights, layOutSheet } from "../layout.ts";
import { sheetStyle } from "../marks.ts";
import { drawTable } from "../table.ts";
import { pbftLegend } from "./marks.ts";
import type { PbftSheet } from "./sheet.ts";
import { describePbft } from "./words.ts";

export interface TitledSheet {
  readonly title: string;
  readonly sheet: PbftSheet;
}

const [wideWidth, inset] = [780, 14];

const moved = (x: number, y: number, svg: string): string =>
  element("g", { transform: `translate(${round(x)} ${round(y)})` }, svg);

/** Sheets of PBFT side by side, or one above the other on a narrow screen, with one legend below them. */
export function pbftFigure(sheets: readonly TitledSheet[], values: readonly string[]): SheetFigure {
  const title = sheets.map((one) => one.title).join("; ");
  const lines = sheets.flatMap((one) => [`${one.title}.`, ...describePbft(one.sheet)]);
  const alt = `${sheets.length === 1 ? "A vote sheet" : "Vote sheets"}. ${lines.join(" ")}`;
  const legend = pbftLegend(
    { ...sheets[0]!.sheet, columns: sheets.flatMap(({ sheet }) => sheet.columns) },
    false,
  );

  function draw(width: number, abreast: number): string {
    const room = width / abreast;
    let [top, bottom] = [0, 0];
    const panels = sheets.map(({ title: own, sheet }, nth) => {
      if (nth % abreast === 0) top = bottom;
      const heading = drawHeading({ title: own, subtitle: undefined, legend: [] }, room);
      const scene = { ...layOutSheet(sheet, room - inset - 4, true, boxHeights.low), sheet, values };
      bottom = Math.max(bottom, top + heading.bottom + 4 + scene.height);
      return moved(
        (nth % abreast) * room,
        top,
        heading.svg + moved(inset, heading.bottom + 4, drawTable(scene)),
      );
    });
    const key = drawHeading({ title: "", subtitle: undefined, legend }, width);
    const content = [...panels, moved(0, bottom - 12, key.svg)];
    return drawPage({ title, alt, width, height: bottom + key.bottom - 4, style: sheetStyle, content });
  }

  const figure = {
    kind: "sheet",
    title,
    alt,
    svg: draw(wideWidth, sheets.length),
    text: lines.join("\n"),
  } as const;
  return displayable(figure, () => draw(narrowWidth, 1));
}
