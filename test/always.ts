import { assert, type IRawProperty } from "fast-check";

/** Campaigns try more examples: they set this variable to a multiplier. */
export const moreExamples = "PAXOSLAB_MORE_EXAMPLES";

/** Holds the property against random examples, the same ones in every run of the tests. */
export function always<Example>(property: IRawProperty<Example, false>, numRuns = 100): void {
  assert(property, { seed: 1998, numRuns: numRuns * Number(process.env[moreExamples] ?? 1) });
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
