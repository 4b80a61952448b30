import { expect, it } from "vitest";
import { projects } from "../../src/tools/projects/index.ts";
import { releasedRuns, runsOf } from "./scripted-runs.ts";

it("the judges of the projects still have every scripted run of every release", () => {
  const today = new Set(runsOf(projects));
  expect(releasedRuns().length).toBeGreaterThan(150);
  expect(releasedRuns().filter((run) => !today.has(run))).toEqual([]);
});
