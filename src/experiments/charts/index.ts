/** Charts and tables of the results of a sweep. */
export { type AgainstOptions, numericAxis, sweepBars, sweepLines } from "./against.ts";
export { figureOf, type SpreadOptions, sweepDistribution, sweepTable, threeDigits } from "./figure-of.ts";
export { line } from "./series.ts";
