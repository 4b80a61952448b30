/** Finds the parts of a written time that disagree with its date, which shows that one of them is a mistake. */
import { DateTime } from "luxon";
import { nameOfOtherSeason, weekdaysByWord, wordsOf } from "./time-words.ts";

interface Parts {
  /** `2026-12-01` */
  readonly date: string;
  /** The time of day, such as `23:59:00`, if one was written. */
  readonly clock: string | undefined;
  /** The text without its time of day and its zone. */
  readonly words: string;
  /** The abbreviation of a zone that precedes an offset. */
  readonly abbreviation: string | undefined;
  /** The moments that have this local time. Luxon moves one that does not exist. */
  readonly readings: readonly DateTime[];
  readonly zoneName: () => string;
}

/** The hours by which a zone is ahead of UTC, for the common abbreviations that have only one meaning. */
const hoursAhead: Readonly<Record<string, number>> = {
  WET: 0,
  WEST: 1,
  CET: 1,
  CEST: 2,
  MEZ: 1,
  MESZ: 2,
  EET: 2,
  EEST: 3,
  JST: 9,
  EST: -5,
  EDT: -4,
  MDT: -6,
  PDT: -7,
};

export function findContradiction({
  date,
  clock,
  words,
  abbreviation = "",
  readings,
  zoneName,
}: Parts): string | undefined {
  const local = readings[0]!;
  const day = DateTime.fromISO(date, { zone: "UTC", locale: "en" });
  const weekday = wordsOf(words).find(
    (word) => weekdaysByWord(word.toLowerCase())?.includes(day.weekday) === false,
  );
  if (weekday !== undefined)
    return `${day.toFormat("d LLLL y")} is a ${day.toFormat("cccc")}, not "${weekday}"`;
  if (clock !== undefined && !clock.startsWith("24") && local.toISOTime()!.slice(0, 5) !== clock.slice(0, 5))
    return `the clocks skip ${clock.slice(0, 5)} on that day in ${zoneName()}`;
  const misplaced = [...wordsOf(words), abbreviation].find(
    (word) =>
      Object.hasOwn(hoursAhead, word) && readings.every(({ offset }) => offset !== 60 * hoursAhead[word]!),
  );
  if (misplaced !== undefined) return `${misplaced} is not at ${local.toFormat("ZZ")}`;
  const season = nameOfOtherSeason(words, zoneName, readings.map(Number));
  return season === undefined ? undefined : `${zoneName()} is not on ${season} on that day`;
}
