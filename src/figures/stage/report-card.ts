/** A hidden node's report, under the numbers of its slots. */
import type { Legend } from "./frame.ts";
import { describeGlyph, logBox } from "./glyphs.ts";
import type { Report } from "./reports.ts";
import { moved, written } from "./shapes.ts";

export const reportHeight = 62;

export function drawReport({ log, firstIndex, slots }: Report, maxWidth: number, legend: Legend): string {
  const pitch = Math.min(84, maxWidth / slots.length);
  const columns = slots.map((slot, column) => {
    const middle = pitch * (column + 0.5);
    // A message shows only the end of a long report.
    const entry = slot < firstIndex ? undefined : (log[slot - firstIndex] ?? null);
    const box = entry ? logBox(entry, legend, false) : undefined;
    const scale = Math.min(1.3, (pitch - 4) / (box?.width ?? 1));
    return (
      written("mid dim", middle, 16, `slot ${slot}`, 12.5) +
      (box
        ? moved(middle - (scale * box.width) / 2, 21, box.svg, scale)
        : written("mid dim", middle, 42, entry === null ? "no vote" : "…", 13))
    );
  });
  return columns.join("");
}

export const describeReport = ({ word, log, firstIndex }: Report): string =>
  `its ${word} reported ${describeGlyph({ log, firstIndex })}`;
