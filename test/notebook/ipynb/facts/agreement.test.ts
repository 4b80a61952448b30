import { describe, expect, it } from "vitest";
import { describeMismatch } from "../../../../src/notebook/ipynb/fact-check.ts";

const agree = (words: string, value: unknown): boolean => describeMismatch(words, value) === null;

describe("a number", () => {
  it.each<[string, number]>([
    ["choose it after 1,013 ms", 1013.4],
    ["choose it after 1013 ms", 1013],
    ["0.5 % of them", 0.54],
    ["seven wards are left", 7],
    ["a change of −3", -3],
    ["a thousand nights", 1000],
    ["from 10 to 20 ms", 20],
    ["₹1,00,000", 100_000],
  ])("is in %j", (words, value) => expect(agree(words, value)).toBe(true));

  it.each<[string, number]>([
    ["choose it after 1,013 ms", 1014],
    ["choose it after 1,013 ms", 13],
    ["0.5 % of them", 0.56],
    ["seven wards are left", 8],
    ["in slot 180", 80],
    ["lesson S2", 2],
    ["three of five wards", 3],
    ["some wards", 3],
    ["never", Infinity],
  ])("is not in %j", (words, value) => expect(agree(words, value)).toBe(false));
});

describe("names", () => {
  it.each<[string, string | readonly string[]]>([
    ["Kurla and Dadar choose it", ["Kurla", "Dadar"]],
    ["Bandra asks, and then Kurla, Dadar and Colaba vote", ["Kurla", "Dadar", "Colaba"]],
    ["Kurla's ward is first", "Kurla"],
    ["They choose pay 80", "pay 80"],
    ["The clerk answers", "the clerk"],
  ])("are in %j", (words, value) => expect(agree(words, value)).toBe(true));

  it.each<[string, string | readonly string[]]>([
    ["Kurla and Dadar choose it", ["Dadar", "Kurla"]],
    ["Kurla and Dadar choose it", ["Dadar"]],
    ["Kurla and Dadar choose it", ["Kurla"]],
    ["Kurla, Bandra and Dadar choose it", ["Kurla", "Dadar"]],
    ["They choose pay 80", "pay 8"],
    ["Nobody chooses it", []],
    ["Nobody chooses it", ""],
  ])("are not in %j", (words, value) => expect(agree(words, value)).toBe(false));
});

it("is true for a whole sentence, or not at all", () => {
  expect(agree("Nobody decides", true)).toBe(true);
  for (const value of [false, null, undefined, {}]) expect(agree("Nobody decides", value)).toBe(false);
});

it("is not in words that do not stand before the comment", () => {
  expect(describeMismatch("", 3)).toMatchInlineSnapshot(
    `"are missing: the comment must follow them on the same line"`,
  );
});
