import { assert, type Property } from "fast-check";

/** Campaigns try more examples: they set this variable to a multiplier. */
export const moreExamples = "PAXOSLAB_MORE_EXAMPLES";

/** Checks the property on random examples, the same ones in every run of the tests. Returns their number. */
export async function always<Example>(property: Property<Example>, examples = 100): Promise<number> {
  const numRuns = examples * Number(process.env[moreExamples] ?? 1);
  await assert(property, { seed: 1998, numRuns });
  return numRuns;
}

/** The selected cases of a table that is too long for a slow test, or all of them if a campaign imports the test. */
export function sampled<Case>(
  cases: readonly Case[],
  isSelected: (one: Case, index: number) => boolean,
): readonly Case[] {
  const sample = cases.filter(isSelected);
  if (sample.length === 0) throw new Error("The sample is empty. Have its cases been renamed?");
  return process.env[moreExamples] === undefined ? sample : cases;
}
