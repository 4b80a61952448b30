/**
 * Gives each value of a figure its colour and shape, for every kind of picture. A *hue* is a number that stands for both.
 *
 * Values take the hues in order, except that the two rivals of the course have the first two wherever they appear.
 */
const pinned = ["drains", "pumps"];
const mention = new RegExp(`\\b(?:${pinned.join("|")})\\b`);

/** The number of colours, and of shapes, in every style sheet. */
const palette = 6;

/** The hue that a value has by its name, or -1. */
export const pinnedHue = (value: string): number => pinned.indexOf(value.replace(/^the /, ""));

/** Whether a text names a value with a pinned hue. Nothing else in its figure may then take either pinned colour. */
export const namesPinned = (text: string): boolean => mention.test(text);

/** The hue of the nth thing that has to keep off the pinned colours. */
export function spareHue(nth: number): number {
  const spare = palette - pinned.length;
  return palette * Math.floor(nth / spare) + pinned.length + (nth % spare);
}

/** The hue of one of a figure's values, or -1 for any other string. */
export function hueAmong(values: readonly string[], value: string | undefined): number {
  const index = value === undefined ? -1 : values.indexOf(value);
  // "drains" and "the drains" would be different values, so only the first of them gets the hue.
  const owners = pinned.map((_, hue) => values.findIndex((other) => pinnedHue(other) === hue));
  if (index === -1 || owners.every((owner) => owner === -1)) return index;
  if (owners.includes(index)) return owners.indexOf(index);
  return spareHue(index - owners.filter((owner) => owner !== -1 && owner < index).length);
}

/** What a leader proposes to fill a gap in a log. */
const noOp = "no-op";

/** Two shades of grey. */
export const [neutralHue, noOpHue] = [-2, -3];

/** Two colours that only a log has. */
export const [brownHue, tealHue] = [-4, -5];
const logHues = [...Array(palette).keys(), brownHue, tealHue];

/** A log may have more values than there are colours, and those that are left over are grey rather than mistaken for others. */
export function hueInLog(values: readonly string[], value: string): number {
  if (value === noOp) return noOpHue;
  const hue = hueAmong(values, value);
  // Beside a pinned value, the spare hues skip the pinned colours of each round.
  const skipped = hue >= palette && values.some((other) => pinnedHue(other) !== -1) ? pinned.length : 0;
  return logHues[hue - skipped] ?? neutralHue;
}

/**
 * Orders a log's values for `hueInLog`. The colours go to those that have a rival in their slot, and then to the latest.
 *
 * @param values in the order of their first appearance.
 */
export function inOrderOfHues(values: readonly string[], rivals: ReadonlySet<string>): readonly string[] {
  const others = values.filter((value) => value !== noOp && pinnedHue(value) === -1);
  const room = logHues.length - (values.some((value) => pinnedHue(value) !== -1) ? pinned.length : 0);
  const coloured = others.toSorted((a, b) => Number(rivals.has(a)) - Number(rivals.has(b))).slice(-room);
  return [...new Set([...others.filter((value) => coloured.includes(value)), ...values])];
}

export const colourIndex = (hue: number): number => hue % palette;

/** When the colours repeat, each is paired with another shape. The pinned shapes stay with the pinned colours. */
export function shapeIndex(hue: number): number {
  const colour = colourIndex(hue);
  const [first, count] =
    colour < pinned.length ? [0, pinned.length] : [pinned.length, palette - pinned.length];
  return first + ((colour - first + Math.floor(hue / palette)) % count);
}
