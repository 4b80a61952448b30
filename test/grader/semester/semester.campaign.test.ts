import { expect, it } from "vitest";
import { folderOfSuite } from "../../support/folders.ts";
import { violationsIn, type Counts } from "./property.ts";
import { clutters, mishaps, platforms } from "./truth.ts";

const folder = folderOfSuite();

it(
  "in 10,000 random semesters, every student's total is correct or flagged for review",
  { timeout: 3_600_000 },
  async () => {
    const counts: Counts = {};
    const violations: string[] = [];
    for (let seed = 0; seed < 10_000; seed += 10) {
      // Ten at a time, because much of the time is spent waiting for files.
      const batch = Array.from({ length: 10 }, (_, nth) => violationsIn(seed + nth, folder, counts));
      violations.push(...(await Promise.all(batch)).flat());
    }
    console.log(counts);
    expect(violations).toEqual([]);
    expect(counts["tidy: listed"]).toBe(0);
    const kinds = [
      ...Object.keys(mishaps),
      ...clutters.filter((kind) => kind !== "equal rival"),
      "unknown status",
      "declarations",
      ...platforms,
      "moodle groups",
      "canvas groups",
      "gradescope groups",
      "clean semesters",
    ];
    expect(kinds.filter((kind) => (counts[kind] ?? 0) < 100)).toEqual([]);
  },
);
