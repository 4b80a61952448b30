import { assert, type IRawProperty } from "fast-check";

/** Campaigns try more examples: they set this variable to a multiplier. */
export const moreExamples = "PAXOSLAB_MORE_EXAMPLES";

/** Holds the property against random examples, the same ones in every run of the tests. */
export function always<Example>(property: IRawProperty<Example, false>, numRuns = 100): void {
  assert(property, { seed: 1998, numRuns: numRuns * Number(process.env[moreExamples] ?? 1) });
}
