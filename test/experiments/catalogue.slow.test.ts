import { readdirSync } from "node:fs";
import { describe, expect, it } from "vitest";
import { catalogue, runSweep } from "../../src/experiments/sweeps/index.ts";
import { validateExperiment } from "../../src/experiments/sweeps/plan.ts";
import { figureOf } from "../../src/experiments/charts/index.ts";

const folder = new URL("../../src/experiments/catalogue/", import.meta.url);

/** Of the first point of the grid, the first seed. */
const firstRun = { seeds: 1, shard: { index: 0, count: 1_000_000 } };

describe("the experiment catalogue", () => {
  it("has a file named after each experiment", () => {
    const files = readdirSync(folder).filter((file) => file !== "index.ts" && file !== "index.js");
    const names = catalogue.map(({ name }) => `${name}.ts`);
    expect(files.filter((file) => names.includes(file))).toEqual(names.toSorted());
  });

  it.each(catalogue.map((experiment) => [experiment.name, experiment] as const))(
    "%s is valid, reports its measures, is deterministic and can be plotted",
    (_, experiment) => {
      expect(() => validateExperiment(experiment)).not.toThrow();
      const sweep = runSweep(experiment, firstRun);
      expect(sweep.runs).toHaveLength(1);
      const [run] = sweep.runs;
      expect(run).not.toHaveProperty("error");
      const measured = Object.entries("measures" in run! ? run.measures : {});
      expect(measured).toHaveLength(Object.keys(experiment.measures).length);
      const absent = measured.flatMap(([name, value]) => (value === null ? [name] : []));
      // Its first run is a classic one, which has no fast rounds.
      expect(absent).toEqual(experiment.name === "fast-or-classic" ? ["collided"] : []);
      expect(runSweep(experiment, firstRun).runs).toEqual(sweep.runs);

      const { title, data, layout } = figureOf(sweep);
      // On a narrow page there is room for no more.
      expect(title.length).toBeLessThanOrEqual(41);
      expect(data.some((trace) => (trace as { y?: unknown[] }).y?.some(Number.isFinite))).toBe(true);
      expect(layout.xaxis?.title).toMatchObject({ text: expect.stringMatching(/\w/) });
    },
  );

  it.each(["batch-size", "pipeline-window", "duel", "availability", "wire-bytes"])(
    "%s has a plot and at least 20 seeds",
    (name) => {
      const experiment = catalogue.find((experiment) => experiment.name === name)!;
      expect(experiment.seeds).toBeGreaterThanOrEqual(name === "duel" ? 1_000 : 20);
      expect(experiment.plot).toBeDefined();
    },
  );
});
