export {
  catalogue,
  alarms,
  availability,
  batchSize,
  duel,
  fastOrClassic,
  leaderCrash,
  pipelineWindow,
  quorumLatency,
  reads,
  reconfiguration,
  thrifty,
  viewChangeCost,
  wireBytes,
} from "../catalogue/index.ts";
export {
  type Comparison,
  type MeasureComparison,
  compareDesigns,
  compareSweeps,
  type Precision,
  seedsNeeded,
} from "./compare.ts";
export { type CrossingOptions, type Crossing, type Crossings, crossing } from "./crossing.ts";
export {
  type Value,
  type Point,
  type Measure,
  type Measures,
  type Measured,
  type Grid,
  type Experiment,
  experiment,
  type Widened,
  SweepError,
  type Against,
  type ParameterWords,
  type Plot,
  type PowerLaw,
  type Spread,
} from "./experiment.ts";
export { formatCsv, formatJson, parseJson } from "./files.ts";
export { type NamedSweep, mergeShards } from "./merge.ts";
export {
  type Outcome,
  type RunResult,
  planSweep,
  type Plan,
  type PlannedRun,
  type Seeds,
  type Shard,
  type SweepOptions,
  isMeasured,
  keyOf,
  validateExperiment,
  measureRun,
} from "./plan.ts";
export type { Estimate, MeasureSummary, PointSummary } from "../statistics/summary.ts";
export { meanOf, type Code, type Sweep, runSweep, sweepStepwise, sweepOf } from "./sweep.ts";
