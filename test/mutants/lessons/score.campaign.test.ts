import { readFileSync } from "node:fs";
import { afterAll, describe, expect, test } from "vitest";
import { LessonChecker } from "./checker.ts";
import { edited } from "./listing.ts";
import { listings } from "./listings/index.ts";

describe.each(listings)("the check of $lesson", { timeout: 3_600_000 }, (listing) => {
  const checker = new LessonChecker(listing);
  afterAll(() => checker.close());

  test.each(Object.entries(listing.unsafe))(
    "finds a violation on ten seeds, except the listed ones, if %s",
    async (name, edit) => {
      const code = edited(checker.code, edit);
      // What an exhaustive stage finds does not depend on the seed.
      if ((await checker.check(code, { only: "exhaustive" })).verdict === "violated") return;
      const missed = [];
      for (let seed = 1; seed <= 10; seed++)
        if ((await checker.check(code, { only: "random", seed })).verdict !== "violated") missed.push(seed);
      expect(missed).toEqual(listing.missedSeeds?.[name] ?? []);
    },
  );

  test("passes only the original and the listed mutants", async () => {
    expect(await checker.check(checker.code)).toMatchObject({ verdict: "passed" });
    const ids: Record<string, string[]> = {
      violated: [],
      inconclusive: [],
      error: [],
      fault: [],
      passed: [],
    };
    const mutants = checker.mutants();
    for (const { id, text } of mutants) ids[(await checker.check(text)).verdict]!.push(id);
    const [harmless, surviving] = [
      Object.values(listing.harmless).flat(),
      Object.values(listing.surviving).flat(),
    ];
    expect(ids["fault"]).toEqual([]);
    expect(ids["passed"]!.toSorted()).toEqual([...harmless, ...surviving].toSorted());
    const row = [mutants.length, mutants.length - ids["passed"]!.length, harmless.length, surviving.length];
    expect(readFileSync(new URL("README.md", import.meta.url), "utf8")).toContain(
      `| ${listing.lesson} | ${row.join(" | ")} |`,
    );
  });
});
