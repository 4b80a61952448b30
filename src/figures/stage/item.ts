/** Draws a message as a slip of paper with its sender's name, and a request, timeout or reboot as a pill. */
import { valuesIn } from "../playback/values.ts";
import { element, group, line, wrapText } from "../space-time/svg.ts";
import type { Item, Legend } from "./frame.ts";
import { bareName, drawGlyph, hueOf, initialOf } from "./glyphs.ts";
import {
  box,
  fitted,
  moved,
  sideBySide,
  textWidth,
  written,
  minScaleOnSlide,
  type Density,
  type Rect,
  type Shape,
} from "./shapes.ts";

const power = "M13 2v11M7 6a9.5 9.5 0 1 0 12 0";
const icons: Partial<Record<Item["kind"], string>> = {
  timer: "M4 15a9 9 0 1 0 18 0a9 9 0 1 0-18 0M13 10v5l4 2M10 2h6",
  crash: power,
  restart: power,
};

/** The class that gives an item and its wire the colour of the value that it carries. */
export const hueOfItem = ({ face: { word, glyphs } }: Item, legend: Legend): string =>
  hueOf(glyphs.flatMap(valuesIn)[0] ?? legend.values.find((value) => word.includes(value)), legend);

/** @param isBelow whether the item waits below its node's card rather than beside it. */
export function drawItem(
  item: Item,
  { width, height }: Rect,
  isBelow: boolean,
  density: Density,
  legend: Legend,
): string {
  const { kind, status, tag, emphasis, isOffered } = item;
  const isMessage = kind === "message";
  const radius = isMessage ? 5 : 16;
  const tip = isBelow ? `M${width / 2 - 6} 0l6-5 6 5z` : `M0 ${height / 2 - 6}l-6 6 6 6z`;
  const classes = [isMessage ? "slip" : "pill", `is-${kind}`, status, emphasis, hueOfItem(item, legend)];
  const drawing = group(classes.filter(Boolean).join(" "), [
    emphasis ? box("halo", width + 6, height + 6, radius + 3, -3, -3) : "",
    isOffered && status === "waiting" ? box("shade", width, height, radius, 0, 2.5) : "",
    box("paper", width, height, radius),
    isMessage && status === "waiting" ? element("path", { class: "tip", d: tip }) : "",
    group("content", drawContent(item, width, height, density, legend)),
    status === "lost" ? line("strike", 3, height - 3, width - 3, 3) : "",
    tag === undefined ? "" : drawTag(tag, status, width, height),
  ]);
  return status === "refused"
    ? element("g", { transform: `rotate(-4 ${width / 2} ${height / 2})` }, drawing)
    : drawing;
}

function drawContent(
  item: Item,
  width: number,
  height: number,
  density: Density,
  legend: Legend,
): readonly string[] {
  const [minScale, maxScale] = density === "slide" ? [minScaleOnSlide, 1] : scales;
  const sender = legend.lanes[item.from ?? -1];
  const from = item.from === item.lane ? (width < 56 ? "self" : "itself") : bareName(sender ?? "");
  const heading =
    sender && `from ${textWidth(`from ${from}`, 10) <= width - 2 ? from : initialOf(sender, legend)}`;
  const top = heading ? 12 : 2;
  const room = height - top - (density === "slide" ? 1 : 4);
  const load = drawLoad(item, (width - 6) / minScale, legend);
  // A request is nothing but its value, which it therefore spells out.
  const spelled = item.kind === "request" && load.isBrief ? item.face.glyphs.flatMap(valuesIn) : [];
  const wrapped = wrapText([item.face.word, ...spelled].join(" ").replaceAll("-", "- "), 10, width).map(
    (one) => one.replaceAll("- ", "-"),
  );
  const maxLines = load.width > 0 ? 2 : 3;
  const lines = [...wrapped.slice(0, maxLines - 1), wrapped.slice(maxLines - 1).join(" ")].filter(Boolean);
  const size = lines.length > 1 ? Math.max(10.5, smallTextAt(width)) : 13.5;
  const wordsHeight = lines.length * size + 1;
  const scale = Math.min(maxScale, (width - 6) / load.width, (room - wordsHeight) / 26);
  const y = top + (room - wordsHeight - load.height * scale) / 2;
  return [
    heading ? written("mid dim", width / 2, 11, heading, smallTextAt(width)) : "",
    ...lines.map((words, index) =>
      fitted("mid bold word", width / 2, y + size * (index + 0.82), words, size, width - 4),
    ),
    load.width > 0 ? moved((width - load.width * scale) / 2, y + wordsHeight + 1, load.svg, scale) : "",
  ];
}

/** The range of scales for the glyphs of a message. Rather than shrink any further, values lose their words. */
const scales = [0.72, 0.85] as const;

/** The narrowest item whose small text has the full size. */
export const minLegibleWidth = 72;
const smallTextAt = (width: number): number => (width < minLegibleWidth ? 10 : 11);

/** The width at which a face is drawn in full. */
export function widthOfFace(
  { word, glyphs }: Item["face"],
  legend: Legend,
  scale: number = scales[1],
): number {
  const { width } = sideBySide(
    glyphs.map((glyph) => drawGlyph(glyph, legend)),
    3,
  );
  return 8 + Math.max(width * scale, textWidth(word, 12) / 2);
}

function drawLoad(
  { kind, face: { glyphs } }: Item,
  width: number,
  legend: Legend,
): Shape & { readonly isBrief?: true } {
  const icon = icons[kind];
  if (icon) return { width: 26, height: 26, svg: element("path", { class: "icon", d: icon }) };
  const draw = (isBrief: boolean): Shape =>
    sideBySide(
      glyphs.map((glyph) => drawGlyph(glyph, legend, isBrief)),
      3,
    );
  const full = draw(false);
  return full.width <= width ? full : { ...draw(true), isBrief: true };
}

function drawTag(tag: string, status: Item["status"], width: number, height: number): string {
  const sign =
    width < 56 ? "" : status === "refused" || status === "lost" ? "✕ " : tag === "received" ? "✓ " : "";
  const length = textWidth(sign + tag, smallTextAt(width)) + 7;
  return group("tag", [
    box("", length, 12, 6, (width - length) / 2, height - 4),
    written("mid bold inverse", width / 2, height + 5.3, sign + tag, smallTextAt(width)),
  ]);
}

/** The same item in words. */
export function describeItem({ kind, text, tag, isOffered }: Item): string {
  const status = tag ?? (kind === "message" && !isOffered ? "in flight" : undefined);
  return status === undefined ? text : `${text} (${status})`;
}
