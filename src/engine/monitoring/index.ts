export { type Alarm, type ObservationPeriod, type AlarmReport, alarmsOf, AlarmMonitor } from "./alarms.ts";
export { type RuleScore, scoreRule } from "./rule-scores.ts";
export { type Distribution, type Bucket, distributionOf } from "./histogram.ts";
export type { MonitoringLens, Proposal, Refusal, Vote } from "./lens.ts";
export { levels, type Level, type LogRecord, type LogOptions, logRecords, logLines } from "./log.ts";
export {
  type Metrics,
  type MeterOptions,
  measure,
  Meter,
  type AnswerMetrics,
  type Silence,
  type MessageMetrics,
  type MessageCounts,
} from "./meter.ts";
export {
  actualBreaches,
  distanceFromQuorum,
  quorumDistance,
  shareResponsive,
  type ActualBreach,
  type Breaches,
  type RuleBreach,
  type TimedBreach,
} from "./rules.ts";
export type { LeaderMetrics, LeaderPeriod, ProposalMetrics } from "./trackers.ts";
