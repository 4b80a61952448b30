import { beforeAll, describe, expect, test } from "vitest";
import { measures, type Measures } from "./tricks.ts";

const samples = { chosen: 30, adopt: 30, crash: 30, takeover: 10, election: 60, reading: 30 };

describe.each(Object.entries(samples))("%s", (name, sample) => {
  let measured: Measures;
  beforeAll(() => {
    measured = measures[name as keyof typeof samples](sample);
  }, 300_000);

  test("has a different question for each seed, whose two keys agree", () => {
    expect(measured).toMatchObject({ distinct: sample, disagreements: 0 });
  });

  test("is never answered correctly by a misconception", () => {
    expect(new Set(Object.values(measured.misconceptions))).toEqual(new Set([0]));
  });

  test("is rarely answered correctly by a trick, or from another paper", () => {
    expect(Math.max(...Object.values(measured.tricks))).toBeLessThanOrEqual(0.2);
    expect(measured.copying).toBeLessThan(0.05);
  });

  if (name === "chosen")
    test("has every answer from step 5 to “never”", () => {
      expect(new Set(measured.answers.flat())).toEqual(new Set(["5", "6", "7", "8", "9", "10", "never"]));
    });

  if (name === "election")
    test("lets three, four or five servers win", () => {
      expect(new Set(measured.answers.map(([winners]) => winners!.split(",").length))).toEqual(
        new Set([3, 4, 5]),
      );
    });
});
