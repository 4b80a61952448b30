import { readFileSync } from "node:fs";
import { afterAll, describe, expect, test } from "vitest";
import { seedsUpTo } from "../../../src/course/scenarios/scenario.ts";
import { LessonChecker } from "./checker.ts";
import { edited } from "./listing.ts";
import { listings } from "./listings/index.ts";

const seeds = seedsUpTo(10);

describe.each(listings)("the check of $name", { timeout: 3_600_000 }, (listing) => {
  const checker = new LessonChecker(listing);
  afterAll(() => checker.close());

  test.each(Object.entries(listing.unsafe))(
    "finds a violation with every seed, except the listed ones, if %s",
    async (name, edit) => {
      const code = edited(checker.code, edit);
      // What an exhaustive stage finds does not depend on the seed.
      if ((await checker.check(code, { only: "exhaustive" })).verdict === "violated") return;
      const missed = [];
      for (const seed of seeds)
        if ((await checker.check(code, { only: "random", seed })).verdict !== "violated") missed.push(seed);
      expect(missed).toEqual(listing.missedSeeds?.[name] ?? []);
    },
  );

  test("passes only the original and the listed mutants", async () => {
    expect(await checker.check(checker.code)).toMatchObject({ verdict: "passed" });
    const mutants = checker.mutants();
    const [harmless, surviving] = [
      Object.values(listing.harmless).flat(),
      Object.values(listing.surviving).flat(),
    ];
    const listed = [...harmless, ...surviving];
    expect(
      mutants
        .map(({ id }) => id)
        .filter((id) => listed.includes(id))
        .toSorted(),
    ).toEqual(listed.toSorted());

    const misjudged: string[] = [];
    for (const { id, text } of mutants) {
      const { verdict } = await checker.check(text);
      if (verdict === "fault" || (verdict === "passed") !== listed.includes(id))
        misjudged.push(`${id}: ${verdict}`);
    }
    expect(misjudged).toEqual([]);
    const row = [mutants.length, mutants.length - listed.length, harmless.length, surviving.length];
    expect(readFileSync(new URL("README.md", import.meta.url), "utf8")).toContain(
      `| ${listing.name} | ${row.join(" | ")} |`,
    );
  });
});
