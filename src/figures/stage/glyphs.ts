/** The four glyphs, drawn and spoken. Every colour is repeated by a shape, a word or a digit. */
import { colourIndex, hueAmong, shapeIndex, spareHue } from "../hues.ts";
import type { Glyph, LogBox, Voter } from "../../protocols/core/index.ts";
import { element, group } from "../space-time/svg.ts";
import { abbreviateList, shortened } from "../words.ts";
import type { Legend } from "./frame.ts";
import { box, moved, sideBySide, textWidth, written, type Shape } from "./shapes.ts";

const height = 26;
/** A larger tally is drawn as a number. */
const maxSeats = 7;

/** The outlines of the values, in a square from -1 to 1: a circle, a diamond, a square, a hexagon and two pentagons. */
const outlines = [
  "M-.9 0a.9 .9 0 1 0 1.8 0a.9 .9 0 1 0-1.8 0",
  "M0-1.1 1.1 0 0 1.1-1.1 0z",
  "M-.8-.8H.8V.8H-.8z",
  "M-1 0-.5-.87H.5L1 0 .5 .87H-.5z",
  "M0-1 .9-.2V.8H-.9V-.2z",
  "M0 1 .9 .2V-.8H-.9V.2z",
];

/** The class that sets `--hue` to a value's colour, or to grey. */
export const hueOf = (value: string | undefined, legend: Legend): string =>
  `hue${colourIndex(hueAmong(legend.values, value))}`;

function symbol(
  value: string | undefined,
  x: number,
  radius: number,
  legend: Legend,
  className = "solid",
): string {
  const d = outlines[shapeIndex(Math.max(0, hueAmong(legend.values, value)))];
  return moved(x, height / 2, element("path", { class: `${className} ${hueOf(value, legend)}`, d }), radius);
}

export const bareName = (name: string): string => name.replace(/^the /, "");

/** A node's number or first letter. If an earlier node has taken that letter, it is followed by the second. */
export function initialOf(name: string, { lanes }: Legend): string {
  const first = lanes.find((other) => bareName(other)[0] === bareName(name)[0]) ?? name;
  return /\d+$/.exec(name)?.[0] ?? bareName(name).slice(0, first === name ? 1 : 2);
}

/** @param isBrief whether a value is shown by its symbol alone. */
export function drawGlyph(glyph: Glyph, legend: Legend, isBrief = false): Shape {
  if (typeof glyph === "string") return word(glyph, "", 14);
  if ("badge" in glyph) return badge(glyph.badge);
  if ("token" in glyph) return token(glyph.token, glyph.at, legend, isBrief);
  if ("tally" in glyph) return tally(glyph.tally, glyph.needed, legend);
  const start =
    glyph.firstIndex > (glyph.isZeroBased ? 0 : 1) ? [word(`#${glyph.firstIndex}`, "dim", 12)] : [];
  return sideBySide([...start, ...glyph.log.map((entry) => logBox(entry, legend, isBrief))], 2);
}

function word(content: string, className: string, size: number): Shape {
  const width = textWidth(content, size);
  return { width, height, svg: written(`mid ${className}`, width / 2, 13 + size / 3, content, size) };
}

function badge(content: string | null): Shape {
  const width = Math.max(26, Math.round(textWidth(content ?? "", 14)) + 8);
  const d = `M0 2q0-2 2-2H${width - 2}q2 0 2 2V14q0 12-12 12H12q-12 0-12-12z`;
  const shield = element("path", { class: content === null ? "empty" : "shield", d });
  return { width, height, svg: shield + written("mid bold inverse", width / 2, 17, content ?? "", 14) };
}

function token(value: string | null, at: string | undefined, legend: Legend, isBrief: boolean): Shape {
  if (value === null) return { width: 48, height, svg: box("empty", 48, height, 13) };
  const mark = (radius: number): Shape => ({
    width: 2 * radius,
    height,
    svg: symbol(value, radius, radius, legend),
  });
  const ballot = at === undefined ? [] : [word(at, "", 12)];
  if (isBrief && legend.values.includes(value)) return sideBySide([mark(9), ...ballot], 2);
  const content = sideBySide(
    [mark(6), word(shortened(value, value.length > 16 ? 11 : 16), "bold tinted", 14), ...ballot],
    3,
  );
  const width = content.width + 13;
  return {
    width,
    height,
    svg: group(hueOf(value, legend), [box("tint", width, height, 13), moved(6, 0, content.svg)]),
  };
}

function tally(voters: readonly Voter[], needed: number | undefined, legend: Legend): Shape {
  const counted = voters.filter(({ isVoid }) => !isVoid);
  const seats = Math.max(needed ?? 1, counted.length);
  if (seats > maxSeats)
    return word(`${counted.length}${needed === undefined ? "" : ` of ${needed}`}`, "bold", 14);
  const seat = (voter: Voter | undefined): Shape => {
    if (voter === undefined) return { width: 21, height, svg: box("empty", 20, 20, 10, 0.5, 3) };
    const { name, value, isVoid } = voter;
    const width = isVoid ? 15 : 21;
    const initial = written(
      isVoid ? "mid" : "mid bold inverse",
      width / 2,
      17,
      initialOf(name, legend),
      isVoid ? 11.5 : 12,
    );
    return {
      width,
      height,
      svg: symbol(value, width / 2, width * 0.52, legend, isVoid ? "hollow" : "solid") + initial,
    };
  };
  const uncounted = voters.filter(({ isVoid }) => isVoid).slice(0, maxSeats);
  return sideBySide(
    [...Array.from({ length: seats }, (_, index) => seat(counted[index])), ...uncounted.map(seat)],
    2,
  );
}

export function logBox(entry: LogBox | null, legend: Legend, isBrief: boolean): Shape {
  if (entry === null)
    return { width: isBrief ? 10 : 26, height, svg: box("empty", isBrief ? 10 : 26, height, 3) };
  const { value, status = "" } = entry;
  // A box with nothing else to show puts "term 2" on two lines.
  const [, noun, number] = /^(\w+) (\d+)$/.exec(entry.term ?? "") ?? [];
  const isSplit = noun !== undefined && (value ?? entry.text) === undefined;
  const term = isSplit ? number! : (entry.term ?? "");
  const ink = status === "committed" ? "inverse" : "tinted";
  const caption = isSplit ? noun : shortened(value ?? entry.text ?? "", 10);
  const width = Math.max(
    isBrief ? 20 : 26,
    textWidth(caption, 12) + 4,
    textWidth(term, caption ? 10 : 14) + 6,
  );
  const hue = value === undefined ? hueOfTerm(number ?? term, legend) : hueOf(value, legend);
  const lines =
    caption && term
      ? [
          written(`mid ${value ? "bold" : ""} ${ink}`, width / 2, 11, caption, 12),
          written(`mid ${value ? "" : "bold"} ${ink}`, width / 2, 23, term, 11.5),
        ]
      : [written(`mid bold ${ink}`, width / 2, 17.5, caption || term, caption ? 12 : 14)];
  return { width, height, svg: group(hue, [box(`entry ${status}`, width, height, 3), ...lines]) };
}

/** Terms have the colours that the figures of logs give them, unless the first two belong to competing values. */
function hueOfTerm(term: string, { values }: Legend): string {
  const index = Math.max(0, (Number.parseInt(term) || 1) - 1);
  return `hue${colourIndex(values.length === 0 ? index : spareHue(index))}`;
}

/** The same glyph in words. */
export function describeGlyph(glyph: Glyph): string {
  if (typeof glyph === "string") return glyph;
  if ("badge" in glyph) return glyph.badge ?? "none";
  if ("token" in glyph)
    return glyph.token === null ? "nothing" : glyph.token + (glyph.at ? ` (${glyph.at})` : "");
  if ("tally" in glyph) {
    const voters = glyph.tally.map(
      ({ name, value, isVoid }) => `${name}${value ? ` for ${value}` : ""}${isVoid ? " (not counted)" : ""}`,
    );
    return (
      (abbreviateList(voters) || "nobody") + ((glyph.needed ?? 0) > 1 ? `, of ${glyph.needed} needed` : "")
    );
  }
  const entries = glyph.log.flatMap((entry, index) =>
    entry === null
      ? []
      : [
          entry.status,
          `entry ${glyph.firstIndex + index}`,
          entry.value ?? entry.text,
          entry.term && `from ${entry.term}`,
        ]
          .filter(Boolean)
          .join(" "),
  );
  return entries.join(", ") || "empty";
}
