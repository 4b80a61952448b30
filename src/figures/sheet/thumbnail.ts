import { hueAmong } from "../hues.ts";
import { group } from "../space-time/svg.ts";
import { around, hatching, hueClass, rect, shape } from "./marks.ts";
import type { Sheet } from "./sheet.ts";

const pitch = 22;

/** A sheet without words or promises, of which many fit on a screen. */
export function drawThumbnail({ rows, columns }: Sheet, values: readonly string[]) {
  const [width, height] = [pitch * columns.length, pitch * rows.length];
  const drawn = columns.flatMap(({ boxes, verdict }, column) => [
    verdict.kind === "chosen"
      ? rect(
          `won ${hueClass(hueAmong(values, verdict.values[0]!))}`,
          { x: pitch * column + 2, y: 1, width: pitch - 4, height: height - 2 },
          5,
        )
      : "",
    ...boxes.map(({ votes: [vote], state }, row) => {
      const at = { x: pitch * (column + 0.5), y: pitch * (row + 0.5) };
      if (vote !== undefined) return shape(hueAmong(values, vote), at, 5);
      return (
        rect(`cell ${state}`, around(at, 12, 12), 3) +
        (state === "closed" ? hatching(around(at, 17, 17)) : "")
      );
    }),
  ]);
  return { width, height, svg: group("sheet", drawn) };
}
