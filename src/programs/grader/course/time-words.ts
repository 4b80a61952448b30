/** The words that may appear in a time. Any other word could change its meaning, as "noon" or "PST" would. */
import { escapeRegExp } from "../../../text/index.ts";

export const wordsOf = (text: string): readonly string[] => text.match(/[\p{L}\p{M}]+/gu) ?? [];

/** The Moodle languages whose month names are recognised. */
const languages = "en de fr es it nl pl pt sv da nb fi cs sk tr ru uk el hu hi ca ro id sl et lv".split(" ");

/**
 * The months that a word can mean. Some abbreviations are ambiguous (`mar` is Tuesday in Spanish), and a date with two
 * months is rejected.
 */
export const monthsByWord = (word: string): readonly number[] =>
  (monthsByName ??= monthNames()).get(word) ?? [];

let monthsByName: ReadonlyMap<string, readonly number[]> | undefined;

function monthNames(): ReadonlyMap<string, readonly number[]> {
  const names = new Map<string, number[]>();
  for (const language of languages)
    for (const month of ["long", "short"] as const) {
      const form = new Intl.DateTimeFormat(language, { day: "numeric", month, timeZone: "UTC" });
      for (let index = 1; index <= 12; index++) {
        const parts = form.formatToParts(Date.UTC(2026, index - 1, 1));
        const written = parts.find(({ type }) => type === "month")!.value.toLowerCase();
        // Catalan has "de gener", and many languages put a full stop after an abbreviation.
        const name = wordsOf(written).at(-1);
        if (name !== undefined) names.set(name, [...(names.get(name) ?? []), index]);
      }
    }
  return names;
}

/**
 * Finds a word that is not part of a date, and does not merely repeat what is already known.
 *
 * @param clock the time of day that has been read, such as `23:59:59`.
 * @param zone looks up the IANA name or the offset of the time zone in which it has been read.
 */
export function findUnknownWord(text: string, clock: string, zone: () => string): string | undefined {
  // In German, "am" precedes a date.
  const rest = text.replace(/^am /i, "").replace(namesOfClock[clock.slice(0, 5)] ?? "", " ");
  if (wordsOf(rest).every(isPartOfDate)) return undefined;
  return wordsOf(rest.replaceAll(namesOfZone(zone()), " ")).find((word) => !isPartOfDate(word));
}

const namesOfClock: Readonly<Record<string, RegExp>> = {
  "00:00": /midnight/i,
  "12:00": /noon|midday/i,
  "23:59": /(?:mid)?night|end of (?:the )?day|\bEOD\b/i,
};

function isPartOfDate(written: string): boolean {
  const word = written.toLowerCase();
  // These stand for a zone or for "p.m.", although some languages also use them for a weekday.
  if (word === "pt" || word === "p" || written === "AT") return false;
  return monthsByWord(word).length > 0 || (fillers ??= fillerWords()).has(word);
}

let fillers: ReadonlySet<string> | undefined;

/** The names of weekdays, and the words that connect the parts of a date. */
function fillerWords(): ReadonlySet<string> {
  const styles = [
    { dateStyle: "full", timeStyle: "short" },
    { weekday: "long" },
    { dateStyle: "long", timeStyle: "short" },
    { weekday: "short" },
  ] as const;
  const parts = [...languages, "ja", "ko", "zh", "vi"].flatMap((language) =>
    styles.flatMap((style) => {
      const form = new Intl.DateTimeFormat(language, { ...style, hourCycle: "h23", timeZone: "UTC" });
      return [1, 2, 3, 4, 5, 6, 7].flatMap((day) => {
        const found = form.formatToParts(Date.UTC(2026, 9, day)).map(({ value }) => value);
        // Chinese and Japanese may or may not separate the parts with spaces.
        return [...found, found.join("")];
      });
    }),
  );
  const others = [
    "st nd rd th er º tues weds thur thurs the of on by due until sharp local time h hrs hours",
    "bis den uhr le el las uur godz thg",
    "maanantaina tiistaina keskiviikkona torstaina perjantaina lauantaina sunnuntaina",
  ];
  return new Set(wordsOf([...parts, ...others].join(" ").toLowerCase()));
}

const patternsByZone = new Map<string, RegExp>();

/**
 * Matches what people call a zone, such as "EST", "Eastern Time" or "New York". Such a name can only confirm a zone, because
 * it is ambiguous: IST is used in India, Ireland and Israel.
 */
function namesOfZone(timeZone: string): RegExp {
  const known = patternsByZone.get(timeZone);
  if (known !== undefined) return known;
  const namesIn = (language: string, length: "short" | "long"): readonly string[] =>
    ([length, `${length}Generic`] as const).flatMap((timeZoneName) => {
      const form = new Intl.DateTimeFormat(language, { timeZone, timeZoneName });
      const parts = [0, 6].flatMap((month) => form.formatToParts(Date.UTC(2026, month)));
      return parts.flatMap(({ type, value }) => (type === "timeZoneName" ? value : []));
    });
  const names = [
    timeZone.replace(/.*\//, "").replaceAll("_", " "),
    ...namesIn("en", "long").flatMap((name) => [name.replace(/ Time$/, ""), name.replaceAll(/\B\w| /g, "")]),
    ...[...languages, "en-GB", "en-SG", "en-ZA"].flatMap((language) => namesIn(language, "short")),
  ].sort((a, b) => b.length - a.length);
  const pattern = new RegExp(`\\b(?:${names.map(escapeRegExp).join("|")})\\b`, "gi");
  patternsByZone.set(timeZone, pattern);
  return pattern;
}
