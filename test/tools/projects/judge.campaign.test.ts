// `npm run projects` prints the same measurements as a table.
import { expect, test } from "vitest";
import { seedsUpTo } from "../../../src/course/scenarios/scenario.ts";
import { judge } from "./judge.ts";
import { plantedBugs } from "./planted/index.ts";
import { correctSolutions } from "./solutions/index.ts";
import { variantsOfReferences } from "./variants.ts";

const [manySeeds, fewSeeds] = [seedsUpTo(20), seedsUpTo(3)];
const timeout = 3_600_000;

test.each([
  ...correctSolutions.map((solution) => ({ ...solution, seeds: manySeeds })),
  ...variantsOfReferences.map((solution) => ({ ...solution, seeds: fewSeeds })),
])("the project judge passes $name with the seeds $seeds", { timeout }, ({ project, server, seeds }) => {
  for (const seed of seeds)
    expect(judge(project, server, { seed }).failed?.failure.sentence, `seed ${seed}`).toBeUndefined();
});

/** The bugs that the first three seeds all miss. src/tools/projects/README.md lists them too. */
const knownSurvivors = ["replicated-store: pre-vote: a rejection echoes the round of a read"];

test(
  "every seed finds all planted bugs but the known survivors, with short counterexamples",
  { timeout },
  () => {
    const results = plantedBugs.map(({ project, server, name }) => ({
      name: `${project}: ${name}`,
      failures: fewSeeds.map((seed) => judge(project, server, { seed }).failed?.failure),
    }));
    const survivors = results.filter(({ failures }) => failures.includes(undefined)).map(({ name }) => name);
    expect(survivors).toEqual(knownSurvivors);
    const lengths = results.flatMap(({ failures }) =>
      failures.flatMap((failure) => (failure?.kind === "safety" ? [failure.steps] : [])),
    );
    expect(lengths.toSorted((a, b) => a - b)[lengths.length >> 1]).toBeLessThanOrEqual(60);
  },
);
