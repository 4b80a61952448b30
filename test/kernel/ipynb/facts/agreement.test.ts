import { describe, expect, it } from "vitest";
import { describeMismatch } from "../../../../src/kernel/ipynb/fact-check.ts";

const agree = (words: string, value: unknown): boolean => describeMismatch(words, value) === null;

describe("describeMismatch with a number", () => {
  it.each<[string, number]>([
    ["choose it after 1,013 ms", 1013.4],
    ["choose it after 1013 ms", 1013],
    ["0.5 % of them", 0.54],
    ["seven wards are left", 7],
    ["a change of −3", -3],
    ["a thousand nights", 1000],
    ["from 10 to 20 ms", 20],
    ["₹1,00,000", 100_000],
  ])("accepts %j", (words, value) => expect(agree(words, value)).toBe(true));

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
  ])("reports a mismatch for %j", (words, value) => expect(agree(words, value)).toBe(false));
});

describe("describeMismatch with names", () => {
  it.each<[string, string | readonly string[]]>([
    ["Kurla and Dadar choose it", ["Kurla", "Dadar"]],
    ["Bandra asks, and then Kurla, Dadar and Colaba vote", ["Kurla", "Dadar", "Colaba"]],
    ["Kurla's ward is first", "Kurla"],
    ["They choose pay 80", "pay 80"],
    ["The clerk answers", "the clerk"],
  ])("accepts %j", (words, value) => expect(agree(words, value)).toBe(true));

  it.each<[string, string | readonly string[]]>([
    ["Kurla and Dadar choose it", ["Dadar", "Kurla"]],
    ["Kurla and Dadar choose it", ["Dadar"]],
    ["Kurla and Dadar choose it", ["Kurla"]],
    ["Kurla, Bandra and Dadar choose it", ["Kurla", "Dadar"]],
    ["They choose pay 80", "pay 8"],
    ["Nobody chooses it", []],
    ["Nobody chooses it", ""],
  ])("reports a mismatch for %j", (words, value) => expect(agree(words, value)).toBe(false));
});

it("describeMismatch accepts the value true, but not false, null, undefined or an object", () => {
  expect(agree("Nobody decides", true)).toBe(true);
  for (const value of [false, null, undefined, {}]) expect(agree("Nobody decides", value)).toBe(false);
});

it("describeMismatch reports a fact comment with no words before it", () => {
  expect(describeMismatch("", 3)).toMatchInlineSnapshot(
    `"are missing: the comment must follow them on the same line"`,
  );
});
