/** Ballots that have died without a vote, as a pile of thin columns to the left of the others. */
import { formatCount } from "../../text/index.ts";
import { textWidth } from "../space-time/svg.ts";
import { hueIn, type Scene } from "./columns.ts";
import { footHeight, heldHeight } from "./layout.ts";
import { centred, hatching, rect, shape, written } from "./marks.ts";
import { faultOf, hasDelays, piledColumns, type Column, type Sheet } from "./sheet.ts";

/** Fewer ballots are easier to read in full, and so are the last two of a duel. */
const [minPileSize, minUnpiled] = [6, 2];

/** Piles up the first ballots of an observer's sheet, if many of them have died with nothing to show. */
export function withPile(sheet: Sheet): Sheet {
  const size = sheet.columns.findIndex(
    (column, index, { length }) => index >= length - minUnpiled || !fitsInPile(column),
  );
  return size < minPileSize ? sheet : { ...sheet, pile: { size } };
}

const fitsInPile = (column: Column): boolean =>
  column.verdict.kind === "dead" &&
  column.falseDecision === undefined &&
  column.boxes.every(({ votes }) => votes.length === 0) &&
  [column, ...column.boxes].every((part) => (faultOf(part) ?? part.ring) === undefined);

export function drawPile(scene: Scene): string {
  const { sheet, pile, height } = scene;
  if (pile === undefined) return "";
  const piled = piledColumns(sheet);
  const isLabelled = piled.every(({ label }) => textWidth(label, 12) + 2 <= pile.pitch);
  const places = Array.from({ length: pile.places }, (_, place) =>
    drawPlace(piled[place], place, isLabelled, scene),
  );
  const foot = { x: pile.x + (pile.places * pile.pitch) / 2, y: height - footHeight / 2 - 5 };
  const count = formatCount(piled.length, "ballot");
  return [
    ...places,
    centred("", { ...foot, y: foot.y - 8 }, 12, piled.length === 0 ? "" : count),
    centred("soft", { ...foot, y: foot.y + 9 }, 11, piled.length === 0 ? "" : "cannot win"),
  ].join("");
}

/** @param column undefined for a place that is still empty. */
function drawPlace(column: Column | undefined, place: number, isLabelled: boolean, scene: Scene): string {
  const { x, pitch } = scene.pile!;
  const width = pitch - Math.min(6, pitch / 5);
  const middle = x + (place + 0.5) * pitch;
  const boxes = scene.sheet.rows.map((_, row) => {
    const frame = { x: middle - width / 2, y: scene.y(row), width, height: scene.boxHeight };
    const radius = Math.min(8, width / 3);
    if (column === undefined) return rect("cell reserved", frame, radius);
    const { state, isRefused } = column.boxes[row]!;
    return [
      rect(`cell ${state}`, frame, radius),
      // Hatching keeps a margin of 3 px, which would leave nothing of so thin a box.
      state === "closed" && width > 4 ? hatching({ ...frame, x: frame.x - 2, width: width + 4 }) : "",
      centred("bad halo", { x: middle, y: frame.y + frame.height / 2 }, 12, isRefused ? "✕" : ""),
    ].join("");
  });
  const [value] = column?.proposed ?? [];
  return [
    centred("soft", { x: middle, y: 16 }, 12, column && isLabelled ? column.label : ""),
    value === undefined ? "" : shape(hueIn(scene, value), { x: middle, y: 36 }, Math.min(5, pitch / 3)),
    ...boxes,
  ].join("");
}

/** The row below the boxes that says for how long each accept has been held. */
export function drawDelays({ sheet, shown, inset, y, frameOf }: Scene): string {
  if (!hasDelays(sheet)) return "";
  const middle = y(sheet.rows.length) + heldHeight / 2 - 3;
  const delays = [...piledColumns(sheet).keys(), ...shown].map((column) => {
    const { x, width } = frameOf(null, column);
    return centred(
      "",
      { x: x + width / 2, y: middle },
      width < 20 ? 11 : 12,
      `${sheet.columns[column]!.held ?? ""}`,
    );
  });
  return written("soft", { x: inset, y: middle + 4 }, 11, "held (ms)") + delays.join("");
}
