/** A council chamber, in which each seat has the colour and the shape of a value. */
import { hueAmong } from "../hues.ts";
import { majoritySize } from "../../protocols/core/index.ts";
import { centred, hueClass, shape, stamp } from "../sheet/marks.ts";
import { element, fitText, group, line, round, tip, type Point } from "../space-time/svg.ts";

export interface Chamber {
  /** The value of each seat, from left to right. */
  readonly votes: readonly (string | null)[];
  /** The values in the order of their colours and shapes. */
  readonly values: readonly string[];
  readonly tips?: readonly string[];
  readonly signed?: readonly string[];
  /** The number of seats to the left of a flood that divides the chamber. */
  readonly flood?: number | null;
  /** Whether a line divides the seats into halves. */
  readonly hasMiddle?: boolean;
}

const [width, height, floor, innerRadius, outerRadius, floodWidth] = [840, 436, 400, 176, 372, 68];

/** From left to right. Only the back row can have a middle seat, which is then the one that makes a majority. */
function seatsOf(count: number) {
  const rowCount = Math.max(2, Math.ceil(Math.sqrt(count / 3.6)));
  const pitch = (outerRadius - innerRadius) / (rowCount - 1);
  const radii = Array.from({ length: rowCount }, (_, row) => innerRadius + row * pitch);
  const total = radii.reduce((sum, radius) => sum + radius);
  const front = radii.slice(0, -1).map((radius) => 2 * Math.round((count * radius) / total / 2));
  const counts = [...front, count - front.reduce((sum, seats) => sum + seats)];
  const places = radii.flatMap((radius, row) =>
    Array.from({ length: counts[row]! }, (_, nth) => ({
      radius,
      turn: counts[row] === 1 ? 0.5 : nth / (counts[row]! - 1),
    })),
  );
  return {
    places: places.sort((a, b) => a.turn - b.turn || a.radius - b.radius),
    size: Math.min(24, 0.36 * pitch),
  };
}

export function drawSeats(chamber: Chamber) {
  const { votes, values, tips, flood = null, hasMiddle } = chamber;
  const { places, size } = seatsOf(votes.length);
  const seats = places.map(({ radius, turn }, seat) => {
    const shift = flood === null ? 0 : (seat < flood ? -floodWidth : floodWidth) / 2;
    const at = {
      x: width / 2 + shift - radius * Math.cos(Math.PI * turn),
      y: floor - radius * Math.sin(Math.PI * turn),
    };
    const value = votes[seat] ?? null;
    const isAlone = value !== null && votes.indexOf(value) === votes.lastIndexOf(value);
    return group("seat", [
      tips === undefined ? "" : tip(tips[seat]!),
      value === null ? vacantSeat(at, size - 1) : shape(hueAmong(values, value), at, size),
      isAlone ? element("circle", { class: "lone", cx: at.x, cy: at.y, r: 1.6 * size }) : "",
    ]);
  });
  const middle = hasMiddle
    ? line("lane", width / 2, 2, width / 2, floor - innerRadius + 2 * size) + majorityLabel(votes.length)
    : "";
  return {
    width,
    height,
    svg: group("sheet", [flood === null ? "" : water, middle, ...seats, ...tallies(chamber)]),
  };
}

const majorityLabel = (count: number): string =>
  centred("soft", { x: width / 2, y: floor - innerRadius + 44 }, 20, `majority: ${majoritySize(count)}`);

export const vacantSeat = ({ x, y }: Point, r: number): string =>
  element("circle", { class: "vacant", cx: x, cy: y, r });

const water =
  element("path", {
    class: "water",
    d: `M${width / 2 - 14} 2${"q-9 18 0 36t0 36".repeat(6)}h28${"q9-18 0-36t0-36".repeat(6)}Z`,
  }) + element("path", { class: "ripple", d: `M${width / 2} 16${"q-5 11 0 22m0 26".repeat(9)}` });

/** The counts in the well of the chamber. If nobody has voted during a flood, they are those of its two sides. */
function tallies({ votes, values, signed = [], flood = null }: Chamber): readonly string[] {
  const counts = values.flatMap((value, hue) => {
    const count = votes.filter((vote) => vote === value).length;
    return count === 0 ? [] : { value, hue, count };
  });
  const shown =
    counts.length > 0 || flood === null
      ? counts
      : [flood, votes.length - flood].map((count) => ({ value: "seats", hue: -1, count }));
  const pitch = flood === null ? 300 / shown.length : 204;
  const top = signed.length > 0 ? 296 : 326;
  return shown.map(({ value, hue, count }, index) => {
    const at = (y: number): Point => ({ x: round(width / 2 + pitch * (index - (shown.length - 1) / 2)), y });
    return group(hue === -1 ? "offer plain" : `offer ${hueClass(hue)}`, [
      centred("", at(top), 54, `${count}`),
      centred("", at(top + 42), 28, fitText(value, 28, pitch)),
      signed.includes(value) ? stamp("signed", hue, at(top + 94), 24) : "",
    ]);
  });
}

export const chamberStyle = `
.paxoslab-st .vacant{fill:none;stroke:var(--muted);stroke-width:1.5}.paxoslab-st .lone{fill:none;stroke:var(--ink);stroke-width:2.5}
.paxoslab-st .water{fill:#3d8fbf;opacity:.55}.paxoslab-st .ripple{stroke:var(--paper);stroke-width:2}
.paxoslab-st .is-good .title{fill:var(--decision)}.paxoslab-st .is-bad .title{fill:var(--fault)}
`.replaceAll("\n", "");
