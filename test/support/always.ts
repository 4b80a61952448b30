import { assert, type IRawProperty } from "fast-check";
import { inTurn } from "./turns.ts";

/** Campaigns try more examples: they set this variable to a multiplier. */
export const moreExamples = "PAXOSLAB_MORE_EXAMPLES";

/** Holds the property against random examples, the same ones in every run of the tests. */
export function always<Example>(property: IRawProperty<Example, false>, numRuns = 100): void {
  assert(property, { seed: 1998, numRuns: numRuns * Number(process.env[moreExamples] ?? 1) });
}

/** Like {@link always}, but the examples are dealt into three batches that take turns. Returns how many were tried. */
export function alwaysInTurn<Example>(property: IRawProperty<Example, false>, numRuns: number): number {
  const batches = inTurn<number>([0, 1, 2]);
  let [drawn, tried, isDue] = [0, 0, true];
  const share: IRawProperty<Example, false> = Object.assign(Object.create(property) as typeof property, {
    // Shrinking draws no new example, so every smaller version of a failing one is tried.
    generate(...args: Parameters<typeof property.generate>) {
      isDue = batches.includes(drawn++ % 3);
      if (isDue) tried++;
      return property.generate(...args);
    },
    run: (example: Example) => (isDue ? property.run(example) : null),
  });
  always(share, numRuns);
  return tried;
}

/** The selected cases of a table that is too slow to run for every change, or all of them if a campaign imports the test. */
export function sampled<Case>(
  cases: readonly Case[],
  isSelected: (one: Case, index: number) => boolean,
): readonly Case[] {
  const sample = cases.filter(isSelected);
  if (sample.length === 0) throw new Error("The sample is empty. Have its cases been renamed?");
  return process.env[moreExamples] === undefined ? sample : cases;
}
