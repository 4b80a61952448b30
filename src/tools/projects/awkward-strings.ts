// Strings that careless JavaScript gets wrong, and what to tell a student whose server has met one.
import { createRandom, nodes } from "../../protocols/core/index.ts";
import { quote } from "./values.ts";

export const awkwardStrings: readonly string[] = ["", "constructor", "__proto__", "1", "01"];

/** The length of the stem that the two longest strings share. */
const longStem = 4_200;

/** Distinct strings, most of which become equal to another one if they are trimmed, cut, escaped, parsed or normalised. */
export function generatedStrings(seed: number): readonly string[] {
  const random = createRandom(seed, "strings");
  const letters = (count: number): string =>
    String.fromCodePoint(...nodes(count).map(() => random.integer(97, 122)));
  const [word, other, long, number] = [letters(4), letters(3), letters(longStem), random.integer(2, 999)];
  const families = [
    [word, word.toUpperCase(), ` ${word}`, `${word} `, `"${word}"`],
    ["", " ", "_", ".", ",", ":", ";", "=", "|", "/", "\\", "\n", "%20", "$&"].map(
      (mark) => word + mark + other,
    ),
    [other, "\u00e9", "e\u0301", "\u{1f327}", "\u{1f326}"].map((start) => start + word),
    [`${long}a`, `${long}b`, `${number}`, `${number}.0`],
    ["0", "null", "undefined", "ok", "length", "toString", "hasOwnProperty", "toJSON"],
  ];
  return random.shuffle(families.flat());
}

/** Says what is special about a string. */
export function adviceOn(text: string): string {
  if (text === "")
    return "The empty string is falsy, so compare with null or undefined to find out whether something is missing.";
  if (text === "__proto__")
    return 'On a plain object, `data["__proto__"]` reads or sets the prototype. Test with `Object.hasOwn(data, key)` and write with `{ ...data, [key]: value }`, or give every key a prefix.';
  if (text in {})
    return `Every object inherits a property ${quote(text)}, so \`data[key]\` finds one that was never written. Test with \`Object.hasOwn(data, key)\`, or give every key a prefix.`;
  return "Keep strings exactly as they arrive, however long they are and whatever they look like.";
}
