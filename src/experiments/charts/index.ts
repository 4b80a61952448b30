/** Charts and tables of the results of a sweep. */
export { type AgainstOptions, sweepBars, sweepLines } from "./against.ts";
export { figureOf, type SpreadOptions, sweepDistribution, sweepTable } from "./figure-of.ts";
