/** The marks from which a sheet is drawn. Values differ in shape and word as well as in colour. */
import { brownHue, colourIndex, neutralHue, noOpHue, shapeIndex, tealHue } from "../hues.ts";
import { element, fitText, group, round, text, textWidth, type Point } from "../space-time/svg.ts";

export interface Frame extends Point {
  readonly width: number;
  readonly height: number;
}

export const rect = (className: string, { x, y, width, height }: Frame, rx = 8): string =>
  element("rect", { class: className, x, y, width, height, rx });

/** Text is scaled, because the lab removes style attributes, and the shared style sheet would override a font-size attribute. */
export const written = (className: string, { x, y }: Point, size: number, words: string): string =>
  words === ""
    ? ""
    : text(className, 0, 0, words, {
        transform: `translate(${round(x)} ${round(y)}) scale(${(size / 12).toFixed(2)})`,
      });

export const centred = (className: string, { x, y }: Point, size: number, words: string): string =>
  written(`mid ${className}`, { x, y: y + 0.35 * size }, size, words);

export const around = ({ x, y }: Point, width: number, height: number): Frame => ({
  x: x - width / 2,
  y: y - height / 2,
  width,
  height,
});

const shapes = [
  "M-1 0a1 1 0 1 0 2 0a1 1 0 1 0-2 0",
  "M0-1.25 1.25 0 0 1.25-1.25 0Z",
  "M-.9-.9H.9V.9H-.9Z",
  "M0-1.15 1.15.95H-1.15Z",
  "M0-1.1 1-.2V.9H-1V-.2Z",
  "M0 1.15 1.15-.95H-1.15Z",
];

const logLooks = new Map([
  [brownHue, { className: "brown", d: "M-.4-1.1H.4V-.4H1.1V.4H.4V1.1H-.4V.4H-1.1V-.4H-.4Z" }],
  [tealHue, { className: "teal", d: "M-.9-1.15 1.15 0-.9 1.15Z" }],
  [neutralHue, { className: "neutral", d: "M-1 0-.5-.9H.5L1 0 .5.9H-.5Z" }],
  [noOpHue, { className: "no-op", d: "M-1-.3H1V.3H-1Z" }],
]);

export const hueClass = (hue: number): string => logLooks.get(hue)?.className ?? `hue${colourIndex(hue)}`;

export const shape = (hue: number, { x, y }: Point, radius: number): string =>
  element("path", {
    class: `shape ${hueClass(hue)}`,
    transform: `translate(${round(x)} ${round(y)}) scale(${radius})`,
    d: logLooks.get(hue)?.d ?? shapes[shapeIndex(hue)],
  });

/**
 * A vote is a solid pill, a proposal on its way to a voter is a dashed one, and the head of a column has no pill. Without room
 * for a word, all are a shape.
 */
export function token(
  kind: "cast" | "sent" | "offer",
  value: string,
  hue: number,
  at: Point,
  room: number,
): string {
  if (room < 64) return shape(hue, at, kind === "cast" ? 9 : 6);
  const size = room < 96 ? 12 : 14;
  const words = fitText(value, size, room - 2 * size);
  // `textWidth` counts every letter alike, which would let "pumps" touch the edge of its pill.
  const inner = textWidth(words.replaceAll(/[mwMW]/g, "nn"), size) + size;
  const start = at.x - inner / 2;
  return group(`${kind} ${hueClass(hue)}`, [
    kind === "offer" ? "" : rect("lozenge", around(at, Math.min(room, inner + 1.4 * size), 2 * size), size),
    shape(hue, { x: start + 0.4 * size, y: at.y }, 0.3 * size),
    written("", { x: start + size, y: at.y + 0.35 * size }, size, words),
  ]);
}

/** In a narrow column of a log, a token keeps its word and drops its shape, since a few shapes cannot name all commands. */
export const wordToken: typeof token = (kind, value, hue, at, room) => {
  if (room < 32) return token(kind, value, hue, at, 0);
  const size = textWidth(value, 12) + 8 <= room ? 12 : 11;
  const words = fitText(value, size, room - 2);
  return group(`${kind} ${hueClass(hue)}`, [
    kind === "offer" ? "" : rect("lozenge", around(at, Math.min(room, textWidth(words, size) + 10), 22), 11),
    centred("", at, size, words),
  ]);
};

/** Says that a node has applied the value with this hue. */
export const tick = (hue: number, { x, y }: Point): string =>
  group(`cast ${hueClass(hue)}`, [
    element("circle", { class: "lozenge", cx: x, cy: y, r: 8 }),
    element("path", { class: "check", d: `M${round(x - 4)} ${round(y)}l3 3l5 -6` }),
  ]);

/** A pill without a value: a dashed one for a message on its way, or a solid one for a button. */
export function wordPill(kind: "sent" | "begin", words: string, at: Point, room: number): string {
  const size = room < 96 ? 12 : 14;
  const width = Math.min(room, textWidth(words, size) + 1.6 * size);
  return group(`${kind} plain`, [
    rect("lozenge", around(at, width, 2 * size), size),
    centred("", at, size, words),
  ]);
}

/** @param drop how far it goes down before it goes right. */
export const arrow = (className: string, from: Point, toX: number, drop = 0): string =>
  element("path", {
    class: `reported ${className}`,
    d: `M${round(from.x)} ${round(from.y)}v${drop}H${round(toX)}m-6 -6l6 6l-6 6`,
  });

/** A bracket on the left edge of the box for whose ballot the promise was made. */
export function bar(isCounted: boolean, { x, y }: Point, height: number): string {
  const d = `M${round(x + 8)} ${round(y - height / 2)}h-8v${height}h8`;
  return (
    element("path", { class: "promise", d }) +
    (isCounted ? "" : element("path", { class: "promise unheard", d }))
  );
}

/** Diagonal lines. A pattern would need an id, which all the sheets on a page would have to share. */
export function hatching({ x, y, width, height }: Frame): string {
  const [left, top, w, h] = [x + 3, y + 3, width - 6, height - 6];
  const lines = Array.from({ length: Math.floor((w + h) / 9) }, (_, index) => {
    const along = 9 * (index + 0.5);
    const [from, to] = [Math.max(0, along - h), Math.min(w, along)];
    return `M${round(left + from)} ${round(top + along - from)}L${round(left + to)} ${round(top + along - to)}`;
  });
  return element("path", { class: "hatch", d: lines.join("") });
}

/** Covers a box whose voter is down. */
export const shutter = (frame: Frame): string =>
  element("g", { class: "cast plain", opacity: 0.6 }, [
    rect("lozenge", frame),
    centred("", { x: frame.x + frame.width / 2, y: frame.y + frame.height / 2 }, 12, "down"),
  ]);

export function stamp(word: string, hue: number, at: Point, size: number): string {
  const origin = { x: 0, y: 0 };
  return element(
    "g",
    { class: `stamp ${hueClass(hue)}`, transform: `translate(${round(at.x)} ${round(at.y)}) rotate(-5)` },
    [
      rect("", around(origin, (word.length + 0.2) * size, 2 * size), 5),
      centred("", origin, size, word.toUpperCase()),
    ],
  );
}

/**
 * An outline with words on its lower edge, within the width of the page. That of a broken rule has an exclamation mark.
 * @param kind its class, which must not change: the lab applies today's styles to the sheets in stored notebooks.
 */
export function outlined(
  kind: "breach" | "ring" | "ring mistake",
  frame: Frame,
  words: string,
  pageWidth: number,
): string {
  const corner = { x: frame.x + frame.width - 3, y: frame.y + 3 };
  const width = textWidth(words, 11) + 12;
  const middle = Math.min(pageWidth - width / 2 - 2, frame.x + frame.width / 2);
  const edge = { x: middle, y: frame.y + frame.height + 1 };
  return group(kind, [
    rect("rim", frame),
    kind === "breach"
      ? element("circle", { cx: corner.x, cy: corner.y, r: 9 }) + centred("", corner, 13, "!")
      : "",
    words === "" ? "" : rect("", around(edge, width, 16), 8) + centred("", edge, 11, words),
  ]);
}

/** Every rule is scoped, because all figures on a page share their styles. */
const scoped = (css: string): string =>
  css.replaceAll("\n", "").replaceAll(
    /([^{}]+)\{/g,
    (_, selectors: string) =>
      `${selectors
        .split(",")
        .map((one) => `.paxoslab-st .sheet ${one}`)
        .join(",")}{`,
  );

/** What the sheet of a single decision needs. The colours of values are in the order of the stage's. */
export const decisionStyle = scoped(`
.hue0{color:var(--phase1)}.hue1{color:var(--phase2)}
.hue2{color:var(--decision)}.hue3{color:var(--refusal)}.plain{color:var(--ink)}
.hue4{color:var(--olive)}.hue5{color:var(--violet)}
text{font-weight:600}.mid{text-anchor:middle}
.soft{fill:var(--muted);font-weight:400}.bad{fill:var(--fault);font-weight:400}
.shape,.lozenge,.offer text,.sent text,.stamp text{fill:color-mix(in srgb,currentColor 82%,var(--ink))}
.cast .shape,.cast text,.begin text,.sent .lozenge{fill:var(--paper)}
.sent .lozenge{stroke:currentColor;stroke-width:1.5;stroke-dasharray:5 3}
.cell{fill:var(--paper);stroke:var(--faint)}.closed{stroke:var(--muted)}
.unknown{stroke:var(--muted);stroke-dasharray:2 5;stroke-linecap:round}
.reserved{opacity:.4}.latest{fill:color-mix(in srgb,var(--news) 16%,var(--paper))}
.hatch{stroke:var(--faint);stroke-width:2}
.won{fill:currentColor;fill-opacity:.1;stroke:currentColor;stroke-width:2.5}
.promise{stroke:var(--ink);stroke-width:5}.promise.unheard{stroke:var(--paper);stroke-width:3}
.reported{stroke:currentColor;stroke-width:2.5}
.stamp rect{fill:var(--paper);stroke:currentColor;stroke-width:2}.stamp text{font-weight:800;letter-spacing:.08em}
.ring{color:color-mix(in srgb,#8a4fd8 70%,var(--ink))}.breach,.ring.mistake{color:var(--fault)}
.breach,.ring{fill:currentColor}.breach text,.ring text{fill:var(--paper)}
.rim{fill:none;stroke:currentColor;stroke-width:3}
`);

/** What the sheet of a log needs. */
export const logSheetStyle =
  decisionStyle +
  scoped(`
.brown{color:color-mix(in srgb,#9c6b4a 70%,var(--ink))}.teal{color:color-mix(in srgb,#00a5b5 70%,var(--ink))}
.neutral,.no-op{color:var(--muted)}.cast.no-op .lozenge{fill:var(--faint)}
.cast.no-op text,.cast.no-op .shape{fill:var(--ink)}
.check{stroke:var(--paper);stroke-width:2}.no-op .check{stroke:var(--ink)}
.standing .promise{stroke-width:2.5}.brace{stroke:var(--muted);stroke-width:1.5}.wrong{fill:var(--fault)}
.hole{fill:var(--ink);fill-opacity:.06;stroke:var(--ink);stroke-width:2;stroke-dasharray:7 5}
`);

/** For any sheet, including that of PBFT. */
export const sheetStyle =
  logSheetStyle +
  scoped(`
.hollow .shape{fill:var(--paper);stroke:currentColor;stroke-width:.3}circle.hollow{fill:var(--paper)}
.liar{fill:var(--ink);fill-opacity:.09}.pending{stroke-dasharray:2 5}
.cross{stroke:var(--ink);stroke-width:3}.cross.backing{stroke:var(--paper);stroke-width:7}
`);
