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

export const colourIndex = (hue: number): number => hue % palette;

/** When the colours repeat, each is paired with another shape. The pinned shapes stay with the pinned colours. */
export function shapeIndex(hue: number): number {
  const colour = colourIndex(hue);
  const [first, count] =
    colour < pinned.length ? [0, pinned.length] : [pinned.length, palette - pinned.length];
  return first + ((colour - first + Math.floor(hue / palette)) % count);
}
