import { formatDuration } from "../../protocols/core/index.ts";
import { escapeXml } from "../../text/index.ts";
import type { DiagramLayout } from "./layout.ts";
import { style as sharedStyle } from "../styles.ts";
import { element, fitText, group, line, text, textWidth, wrapText } from "./svg.ts";
import type { TimeScale } from "./time-scale.ts";

/** A legend entry: an SVG sample that is 30 pixels wide with its origin on the left, and a label. */
export interface LegendEntry {
  readonly sample: string;
  readonly words: string;
}

export interface Heading {
  readonly title: string;
  readonly subtitle: string | undefined;
  readonly legend: readonly LegendEntry[];
}

export interface Drawn {
  readonly svg: string;
  /** The bottom edge, in pixels from the top. */
  readonly bottom: number;
}

const margin = 16;

export function drawHeading({ title, subtitle, legend }: Heading, width: number): Drawn {
  let y = 8;
  const lines = (className: string, words: string, fontSize: number): string[] =>
    wrapText(words, fontSize, width - 2 * margin).map((row) =>
      text(className, margin, (y += fontSize + 5), row),
    );
  const parts = lines("title", title, 16);
  if (subtitle !== undefined) parts.push(...lines("subtitle", subtitle, 12));
  y += 22;
  let x = margin;
  const entries = legend.map(({ sample, words }) => {
    const entryWidth = 38 + textWidth(words, 12) + 18;
    if (x + entryWidth > width - margin && x > margin) {
      x = margin;
      y += 19;
    }
    const entry = element("g", { transform: `translate(${Math.round(x)} ${y - 4})` }, [
      sample,
      text("", 38, 4, words),
    ]);
    x += entryWidth;
    return entry;
  });
  return { svg: parts.join("") + group("legend", entries), bottom: legend.length === 0 ? y - 14 : y + 6 };
}

/** The axis with ticks, labels, breaks and title. */
export function drawAxis(
  scale: Pick<TimeScale, "ticks" | "breaks" | "title">,
  left: number,
  right: number,
  y: number,
): Drawn {
  const ticks = scale.ticks.flatMap((tick) => [
    line("", tick.x, y, tick.x, y + 5),
    text("", tick.x, y + 18, tick.label),
  ]);
  const idle = scale.breaks.map(({ x, skipped }) => ({ x, words: `${formatDuration(skipped)} idle` }));
  // All or none, because a single label would suggest that the other breaks skip nothing.
  const fits = idle.every(({ x, words }, index) => x - (idle[index - 1]?.x ?? 0) > textWidth(words, 11) + 8);
  const breaks = fits ? idle.map(({ x, words }) => text("", x, y - 5, words)) : [];
  const title = text("", (left + right) / 2, y + 36, scale.title);
  return { svg: group("axis", [line("", left, y, right, y), ...ticks, ...breaks, title]), bottom: y + 42 };
}

/** Vertical lines at the ticks. */
export function drawGrid(scale: Pick<TimeScale, "ticks">, top: number, bottom: number): string {
  return group(
    "",
    scale.ticks.map((tick) => line("grid", tick.x, top, tick.x, bottom)),
  );
}

/** Two slashes across each lane where idle time is left out. */
export function drawBreaks(scale: TimeScale, rows: readonly number[]): string {
  const slash = (x: number, y: number): string => line("slashes", x - 3, y + 6, x + 3, y - 6);
  return group(
    "",
    scale.breaks.flatMap(({ x }) =>
      rows.flatMap((y) => [
        element("rect", { class: "break", x: x - 4, y: y - 6, width: 8, height: 12 }),
        slash(x - 3, y),
        slash(x + 3, y),
      ]),
    ),
  );
}

/** Draws the lines below a diagram: the reason why the run stalled, if it did, and the caption. */
export function drawCaption(
  [outcome, caption]: readonly [string | undefined, string | undefined],
  y: number,
  width: number,
): Drawn {
  const lines = (className: string, words = ""): readonly string[] =>
    wrapText(words, 12, width - 2 * margin)
      .filter((row) => row !== "")
      .map((row) => text(className, margin, (y += 16), row));
  const rows = [...lines("outcome", outcome), ...lines("caption", caption)];
  return { svg: rows.join(""), bottom: rows.length === 0 ? y : y + 4 };
}

export interface Page {
  readonly title: string;
  readonly alt: string;
  readonly width: number;
  readonly height: number;
  /** Additions to the style that all drawings share. */
  readonly style?: string;
  readonly content: readonly string[];
}

/** The drawing as a self-contained SVG. */
export function drawPage({ title, alt, width, height, style = "", content }: Page): string {
  const attributes = {
    xmlns: "http://www.w3.org/2000/svg",
    class: "paxoslab-st",
    role: "img",
    viewBox: `0 0 ${width} ${Math.ceil(height)}`,
    width,
    height: Math.ceil(height),
    style: "max-width:100%;height:auto",
  };
  return element("svg", attributes, [
    `<title>${escapeXml(title)}</title><desc>${escapeXml(alt)}</desc><style>${sharedStyle}${style}</style>`,
    element("rect", { class: "paper", width, height: Math.ceil(height), rx: 6 }),
    ...content,
  ]);
}

const fontSize = 12;
/** The angle, in degrees, by which names are rotated if they are wider than their columns. */
const tiltDegrees = 42;
const tiltSine = Math.sin((tiltDegrees * Math.PI) / 180);

/** Whether each name has room above its column. */
const namesFit = (names: readonly string[], columnWidth: number): boolean =>
  Math.max(...names.map((name) => textWidth(name, fontSize))) < columnWidth;

const shorten = (name: string): string => fitText(name, fontSize, 110);

/** The height needed for column headings, in pixels. */
export function namesHeight(names: readonly string[], columnWidth: number): number {
  if (namesFit(names, columnWidth)) return 16;
  return 8 + tiltSine * Math.max(...names.map((name) => textWidth(shorten(name), fontSize)));
}

/**
 * Draws column headings.
 * @param y - Their baseline.
 */
export function drawNames(
  names: readonly string[],
  columns: readonly number[],
  y: number,
  columnWidth: number,
): string {
  const isUpright = namesFit(names, columnWidth);
  return group(
    "",
    names.map((name, index) => {
      const x = columns[index]!;
      return isUpright
        ? text("head-name", x, y, name, { "text-anchor": "middle" })
        : text("head-name", x + 4, y, shorten(name), {
            "text-anchor": "end",
            transform: `rotate(${tiltDegrees} ${x} ${y})`,
          });
    }),
  );
}

/** Draws the title of a vertical time axis. */
export const drawTimeTitle = ({ scale }: DiagramLayout, above: number): string =>
  text("subtitle", 16, above + 14, `↓ ${scale.title}`);

/** The height of that title including the space below it, in pixels. */
export const timeTitleHeight = 24;

/** Draws the tick labels of a vertical time axis. */
export const drawTimeLabels = ({ top, scale }: DiagramLayout): string =>
  group(
    "axis",
    scale.ticks.map(({ x, label }) => text("time", top - 5, x + 4, label)),
  );

/** Draws a label below each vertical lane, followed by a line that explains the labels. */
export function drawFooters(
  words: readonly string[],
  lanes: readonly number[],
  { right }: DiagramLayout,
  caption: string,
): Drawn {
  const longest = Math.max(...words.map((label) => textWidth(label, 11)));
  const footers = words.map((label, index) => {
    const [x, y] = [lanes[index]!, right + 12];
    return text("foot", x + 2, y, label, { transform: `rotate(${-tiltDegrees} ${x} ${y})` });
  });
  const bottom = right + 28 + longest * tiltSine;
  return { svg: group("", footers) + text("subtitle", 16, bottom, `↑ ${caption}`), bottom: bottom + 4 };
}
