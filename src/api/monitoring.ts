// Supported
export {
  type Alarm,
  type AlarmReport,
  type AnswerMetrics,
  type Breaches,
  type Bucket,
  type Distribution,
  distributionOf,
  type LeaderMetrics,
  type LeaderPeriod,
  type Level,
  levels,
  logLines,
  type LogOptions,
  measure,
  type MessageCounts,
  type MessageMetrics,
  type MeterOptions,
  type Metrics,
  type MonitoringLens,
  type ObservationPeriod,
  type Proposal,
  type ProposalMetrics,
  type Refusal,
  type RuleBreach,
  type Silence,
  type TimedBreach,
  type Vote,
} from "../engine/monitoring/index.ts";

// Used by the course
export { type LogRecord } from "../engine/monitoring/index.ts";
