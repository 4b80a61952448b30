import { describe, expect, it } from "vitest";
import { parseTimestamp, zoneOf } from "../../../src/grader/course/times.ts";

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
    "2026-12-01 18:10 America/New_York",
    "2026-12-02 04:40 (asia/kolkata)",
    "2026-12-01 20:10 America/Argentina/Buenos_Aires",
    "Tuesday the 1st of December 2026 at 23:10",
    "2026年12月1日 星期二 23:10",
    "2026년 12월 1일 화요일 오후 11:10",
    "Thứ Ba, 1.12.2026, 23:10",
    "terça-feira, 1 de dezembro de 2026 às 23:10",
    "tiistaina 1. joulukuuta 2026, 23:10",
    "вторник, 1 декабря 2026 г., 23:10",
    "2026-12-01 11:10p",
    "2026-12-02 04:40 IST +05:30",
    "2026-12-02 04:40 GMT+5:30",
    "2026-12-01 19:10 (UTC-4)",
    "2026-12-02 00:10 UT+1",
    "ut 1. 12. 2026 23:10",
    "23:10 TUE 1 DEC 2026",
    "1 DE DICIEMBRE DE 2026, 23:10",
    "1.12.2026 23:10 (Di)",
    // Excel's number of that minute.
    "46357.965278",
  ])("parses %s", (text) => {
    expect(parseUtc(text)).toBe(Date.UTC(2026, 11, 1, 23, 10));
  });

  it.each([
    ["1/12/2026 10:00", "which is ambiguous"],
    ["2026-02-30", "which is not a valid date"],
    ["2026-12-01 25:10", "which is not a valid time"],
    ["2026-12-01 25:00 PM", "which is not a valid time"],
    ["2026-12-01 24:00 PM", "which is not a valid time"],
    ["2026-12-01 午後 25:00", "which is not a valid time"],
    ["2026-12-01 -23:59", "which is not a valid offset"],
    ["2026-12-01 23:59 UTC+15", "which is not a valid offset"],
    ["1 December 2026 +5:30", "which ends in an offset or a time of day"],
    ["1 December 2026 23:59 ut", "where ut is Tuesday, or Universal Time"],
    ["4 December 2026 23:59 PET", "where PET is Friday, or the time of Peru"],
    ["23:59 PET, 4 December 2026", "where PET is Friday, or the time of Peru"],
    ["5 December 2026 23:59 SA time", "where SA is Saturday, or South Africa"],
    ["1 December 2026 LA time", "where LA is a Romanian word, or Los Angeles"],
    ["mar, 1 dic 2026", "where mar is Tuesday, or March"],
    ["yes", "which is a word"],
    ["4711", "which is a number"],
  ])("returns null for %s, %s", (text) => {
    expect(parseUtc(text)).toBeNull();
  });

  it.each(
    "EST EDT CST MST PST PT pt ET et CT MT AT IST CET CEST MEZ BST WET SAST JST AoE Berlin p.m noon tomorrow μμ Europe/Nowhere".split(
      " ",
    ),
  )("returns null for a time in UTC that ends in %s", (word) => {
    expect(parseUtc(`2026-12-01 11:10 ${word}`)).toBeNull();
  });

  it.each([
    ["EST", "America/New_York"],
    ["(Eastern Time)", "America/New_York"],
    ["PT", "America/Los_Angeles"],
    ["IST", "Asia/Kolkata"],
    ["Uhr MEZ", "Europe/Berlin"],
    ["CET", "Europe/Paris"],
    ["Berlin time", "Europe/Berlin"],
    ["(midnight)", "Z"],
  ])("accepts %s after 23:59 in %s, where it changes nothing", (word, zone) => {
    const plain = parseTimestamp("2026-12-01 23:59", { ...utc, zone });
    expect(plain).not.toBeNull();
    expect(parseTimestamp(`2026-12-01 23:59 ${word}`, { ...utc, zone })).toBe(plain);
  });

  it("reads UT as UTC, whatever the course's time zone", () => {
    const inKolkata = { ...utc, zone: "Asia/Kolkata" };
    expect(parseTimestamp("1 December 2026 23:59 UT", inKolkata)).toBe(Date.UTC(2026, 11, 1, 23, 59));
  });

  it("uses the course's time zone unless the string has an offset", () => {
    expect(zoneOf("2026-12-01 10:00:00 -0800")).toBe("-08:00");
    expect(zoneOf("01-12-2026")).toBe("");
    expect(parseTimestamp("2026-12-01 10:00", { ...utc, zone: "+05:30" })).toBe(Date.UTC(2026, 11, 1, 4, 30));
  });
});
