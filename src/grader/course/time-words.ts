/** The words that may appear in a time. Any other word could change its meaning, as "noon" or "PST" would. */
import { Info } from "luxon";
import { escapeRegExp } from "../../text/index.ts";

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
 * @param zonePart the part of the text in which a zone would be named.
 */
export function findUnknownWord(
  text: string,
  clock: string,
  zone: () => string,
  zonePart: string,
): string | undefined {
  const zones = wordsOf(zonePart).filter(looksLikeZone);
  const isKnown = (word: string): boolean => isPartOfDate(word) && !zones.includes(word);
  // In German, "am" precedes a date.
  const rest = text.replace(/^am /i, "").replace(namesOfClock[clock.slice(0, 5)] ?? "", " ");
  if (wordsOf(rest).every(isKnown)) return undefined;
  return wordsOf(rest.replaceAll(namesOfZone(zone(), bothSeasons), " ")).find((word) => !isKnown(word));
}

/** Many abbreviations of zones and places, such as PET or LA, are also a weekday or a connecting word in some language. */
function looksLikeZone(written: string): boolean {
  const word = written.toLowerCase();
  const harmless = `${connectingWords} at mon tue wed thu fri sat sun`.split(" ");
  const isAbbreviation = /^[A-Z]{1,3}$/.test(written) || /^[a-z]{1,2}t$/.test(word);
  return isAbbreviation && !harmless.includes(word) && monthsByWord(word).length === 0;
}

/** Finds a name that the zone has only in the other season, such as EDT in December. */
export function nameOfOtherSeason(
  text: string,
  zone: () => string,
  moments: readonly number[],
): string | undefined {
  if (wordsOf(text).every(isPartOfDate)) return undefined;
  const current = namesOfZone(zone(), moments);
  return text.match(namesOfZone(zone(), bothSeasons))?.find((name) => name.replaceAll(current, "") !== "");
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
  return monthsByWord(word).length > 0 || dateWords().all.has(word);
}

/** The days that a word can mean, from 1 for Monday; undefined if it need not be a weekday. */
export const weekdaysByWord = (word: string): readonly number[] | undefined =>
  !isPartOfDate(word) || monthsByWord(word).length > 0 ? undefined : dateWords().weekdays.get(word);

interface DateWords {
  /** The names of weekdays, and the words that connect the parts of a date. */
  readonly all: ReadonlySet<string>;
  /** The names that no language uses as a connecting word. */
  readonly weekdays: ReadonlyMap<string, readonly number[]>;
}

let knownWords: DateWords | undefined;

const dateWords = (): DateWords => (knownWords ??= collectDateWords());

const connectingWords =
  "st nd rd th er º the of on by due until sharp local time h hrs hours bis den uhr le el las uur godz thg";

/** The forms that `Intl` lacks, from Monday on. */
const otherWeekdays = [
  "maanantaina",
  "tues tiistaina",
  "weds keskiviikkona",
  "thur thurs torstaina",
  "perjantaina",
  "lauantaina",
  "sunnuntaina",
];

function collectDateWords(): DateWords {
  const styles = [
    { dateStyle: "full", timeStyle: "short" },
    { weekday: "long" },
    { dateStyle: "long", timeStyle: "short" },
    { weekday: "short" },
  ] as const;
  const forms = [...languages, "ja", "ko", "zh", "vi"].flatMap((language) =>
    styles.map((style) => new Intl.DateTimeFormat(language, { ...style, hourCycle: "h23", timeZone: "UTC" })),
  );
  const lowerWords = (texts: readonly string[]): readonly string[] => wordsOf(texts.join(" ").toLowerCase());
  const days = otherWeekdays.map((others, index) => {
    // 5 October 2026 is a Monday.
    const dates = forms.map((form) => form.formatToParts(Date.UTC(2026, 9, 5 + index)));
    const { names = [], rest = [] } = Object.groupBy(dates.flat(), ({ type }) =>
      type === "weekday" ? "names" : "rest",
    );
    return {
      names: lowerWords([others, ...names.map(({ value }) => value)]),
      connecting: lowerWords([connectingWords, ...rest.map(({ value }) => value)]),
      // Chinese and Japanese may or may not separate the parts with spaces.
      joined: lowerWords(dates.map((parts) => parts.map(({ value }) => value).join(""))),
    };
  });
  const connecting = new Set(days.flatMap((day) => day.connecting));
  const weekdays = new Map<string, readonly number[]>();
  for (const [index, { names }] of days.entries())
    for (const name of new Set(names))
      if (!connecting.has(name)) weekdays.set(name, [...(weekdays.get(name) ?? []), index + 1]);
  return {
    all: new Set([...connecting, ...days.flatMap(({ names, joined }) => [...names, ...joined])]),
    weekdays,
  };
}

const bothSeasons = [Date.UTC(2026, 0), Date.UTC(2026, 6)];

const patternsByZone = new Map<string, RegExp>();

/**
 * Matches what people call a zone, such as "EST", "Eastern Time" or "New York". Such a name can only confirm a zone, because
 * it is ambiguous: IST is used in India, Ireland and Israel.
 */
function namesOfZone(timeZone: string, moments: readonly number[]): RegExp {
  const key = [timeZone, ...moments.map((moment) => Info.normalizeZone(timeZone).offset(moment))].join();
  const known = patternsByZone.get(key);
  if (known !== undefined) return known;
  const namesIn = (language: string, length: "short" | "long"): readonly string[] =>
    ([length, `${length}Generic`] as const).flatMap((timeZoneName) => {
      const form = new Intl.DateTimeFormat(language, { timeZone, timeZoneName });
      const parts = moments.flatMap((moment) => form.formatToParts(moment));
      return parts.flatMap(({ type, value }) => (type === "timeZoneName" ? value : []));
    });
  const names = [
    timeZone.replace(/.*\//, "").replaceAll("_", " "),
    ...namesIn("en", "long").flatMap((name) => [name.replace(/ Time$/, ""), name.replaceAll(/\B\w| /g, "")]),
    ...[...languages, "en-GB", "en-SG", "en-ZA"].flatMap((language) => namesIn(language, "short")),
  ].sort((a, b) => b.length - a.length);
  const pattern = new RegExp(`\\b(?:${names.map(escapeRegExp).join("|")})\\b`, "gi");
  patternsByZone.set(key, pattern);
  return pattern;
}
