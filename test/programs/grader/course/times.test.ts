import { describe, expect, it } from "vitest";
import { parseTimestamp, zoneOf } from "../../../../src/programs/grader/course/times.ts";

const utc = { zone: "Z", ofDay: "00:00:00" } as const;
const parseUtc = (text: string): number | null => parseTimestamp(text, utc);

describe("parseTimestamp", () => {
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
  ])("parses %s", (text) => {
    expect(parseUtc(text)).toBe(Date.UTC(2026, 11, 1, 23, 10));
  });

  it.each([
    ["1/12/2026 10:00", "which is ambiguous"],
    ["2026-02-30", "which is not a valid date"],
    ["2026-12-01 25:10", "which is not a valid time"],
    ["mar, 1 dic 2026", "where mar is Tuesday, or March"],
    ["yes", "which is a word"],
    ["4711", "which is a number"],
  ])("returns null for %s, %s", (text) => {
    expect(parseUtc(text)).toBeNull();
  });

  it("uses the course's time zone unless the string has an offset", () => {
    expect(zoneOf("2026-12-01 10:00:00 -0800")).toBe("-08:00");
    expect(zoneOf("01-12-2026")).toBe("");
    expect(parseTimestamp("2026-12-01 10:00", { ...utc, zone: "+05:30" })).toBe(Date.UTC(2026, 11, 1, 4, 30));
  });
});
