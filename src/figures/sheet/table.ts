/** Draws a sheet without its title and legend. A single decision has a verdict below each column. */
import { group, type Point } from "../space-time/svg.ts";
import { drawColumns, hueIn, tokens, writerIn, type Scene } from "./columns.ts";
import { footHeight } from "./layout.ts";
import { centred, hueClass, outlined, rect, stamp } from "./marks.ts";
import { drawPbft } from "./pbft/draw.ts";
import { isPbft } from "./pbft/sheet.ts";
import { drawDelays, drawPile } from "./pile.ts";
import type { Column } from "./sheet.ts";
import { drawSlots } from "./slots.ts";
import { footOf, noQuorum } from "./words.ts";

export const heightOf = ({ height }: Scene): number => height;

export function drawTable(scene: Scene): string {
  const { sheet } = scene;
  if (isPbft(sheet)) return group("sheet", [drawPbft({ ...scene, sheet })]);
  if (sheet.slots !== undefined) return group("sheet", [drawSlots(scene)]);
  return group("sheet", [drawPile(scene) + drawColumns(scene, drawFoot) + drawDelays(scene)]);
}

function drawFoot(column: Column, index: number, scene: Scene): string {
  const { boxWidth, isTight, sheet } = scene;
  const { kind, values } = column.verdict;
  const { main, detail, sign } = footOf(column, sheet);
  const write = writerIn(index, scene);
  const at: Point = { x: scene.x(index) + boxWidth / 2, y: heightOf(scene) - footHeight / 2 - 5 };
  const decision = drawFalseDecision(column, index, scene);
  if (kind === "chosen") {
    const hue = hueIn(scene, values[0]!);
    const frame = { x: scene.x(index) - 4, y: 1, width: boxWidth + 8, height: heightOf(scene) - 3 };
    return (
      rect(`won ${hueClass(hue)}`, frame, 12) +
      (decision ?? (isTight ? centred("", at, 16, sign) : stamp(main, hue, at, Math.min(14, boxWidth / 6.4))))
    );
  }
  if (decision !== undefined) return decision;
  if (isTight) return centred("", at, 16, sign);
  const className = kind === "dead" || kind === "withheld" ? "soft" : "";
  return (
    write(className, at.y - (detail === "" ? 0 : 8), boxWidth < 100 ? 11 : 14, main) +
    write("soft", at.y + 9, 11, detail)
  );
}

/** It takes the place of the verdict, so that the sheet keeps its height. */
function drawFalseDecision({ falseDecision }: Column, index: number, scene: Scene): string | undefined {
  if (falseDecision === undefined) return undefined;
  const { by, value } = falseDecision;
  const { boxWidth, isTight, width } = scene;
  const frame = { x: scene.x(index), y: heightOf(scene) - footHeight, width: boxWidth, height: 38 };
  const write = writerIn(index, scene);
  const contents = isTight
    ? tokens("cast", [value], frame.x, frame.y + frame.height / 2, scene)
    : write("", frame.y + 10, 11, by) + write("", frame.y + 22, 11, `decided ${value}`);
  return contents + outlined("breach", frame, isTight ? "" : noQuorum, width);
}
