import type { ProtocolTypes } from "../../../protocols/core/index.ts";
import type { Scenario, SeededOptions, Story } from "../../../course/scenarios/scenario.ts";

/** The result of running one scenario with many seeds. */
export interface SeedSearch<V extends ProtocolTypes, Summary> {
  readonly runs: number;
  /** The seeds for which a property failed. */
  readonly failingSeeds: readonly number[];
  /** The failed run with the fewest events. */
  readonly shortest: Story<V, Summary> | null;
}

/** Runs a scenario with seeds 1 to `seeds`, and collects the runs that violate a property. */
export function searchSeeds<Options extends SeededOptions, V extends ProtocolTypes, Summary>(
  scenario: Scenario<Options, V, Summary>,
  seeds: number,
  options: Partial<Options> = {},
): SeedSearch<V, Summary> {
  const failingSeeds: number[] = [];
  let shortest: Story<V, Summary> | null = null;
  let fewest = Infinity;
  for (let seed = 1; seed <= seeds; seed++) {
    const story = scenario.run({ ...options, seed });
    const { violation } = story.run;
    if (violation === null) continue;
    failingSeeds.push(seed);
    if (violation.events < fewest) [fewest, shortest] = [violation.events, story];
  }
  return { runs: seeds, failingSeeds, shortest };
}
