import { describe, expect, it } from "vitest";
import { parseTimestamp, zoneOf } from "../../../../src/programs/grader/course/times.ts";

const utc = { zone: "Z", ofDay: "00:00:00" } as const;
const moment = (text: string): number | null => parseTimestamp(text, utc);

describe("a time", () => {
  it.each([
    "2026-12-01 23:10",
    "2026-12-01T23:10:00.000Z",
    "2026-12-02 04:40 +05:30",
    "2026/12/01 23:10",
    "1.12.2026 23:10",
    "01.12.26, 23:10 Uhr",
    "Tuesday, 1 December 2026, 11:10 PM",
    "Dec 1, 2026 11:10 PM",
    "Dienstag, 1. Dezember 2026, 23:10",
    "martes, 1 de diciembre de 2026, 23:10",
    "mardi 1 décembre 2026, 23:10",
    "wtorek, 1 grudnia 2026, 23:10",
    "1. december 2026 kl. 23.10",
    "2026年 12月 1日(火曜日) 23:10",
    "2026. 12. 1. 오후 11:10",
    // Excel's number of that minute.
    "46357.965278",
  ])("is read from %s", (text) => {
    expect(moment(text)).toBe(Date.UTC(2026, 11, 1, 23, 10));
  });

  it.each([
    ["1/12/2026 10:00", "which is another day in another country"],
    ["2026-02-30", "which is no day"],
    ["2026-12-01 25:10", "which is no time"],
    ["mar, 1 dic 2026", "where mar is Tuesday, or March"],
    ["yes", "which is a word"],
    ["4711", "which is a number"],
  ])("is not guessed from %s, %s", (text) => {
    expect(moment(text)).toBeNull();
  });

  it("has the offset that it names, or else that of the course", () => {
    expect(zoneOf("2026-12-01 10:00:00 -0800")).toBe("-08:00");
    expect(zoneOf("01-12-2026")).toBe("");
    expect(parseTimestamp("2026-12-01 10:00", { ...utc, zone: "+05:30" })).toBe(Date.UTC(2026, 11, 1, 4, 30));
  });
});
