// Deprecated
export {
  /** @deprecated No supported replacement. */ AlarmMonitor as AlarmPost,
  /** @deprecated No supported replacement. */ type ActualBreach as Danger,
  /** @deprecated No supported replacement. */ actualBreaches as dangers,
  /** @deprecated Use `RuleBreach`. */ type RuleBreach as Finding,
  /** @deprecated Use `Breaches`. */ type Breaches as Findings,
  /** @deprecated Use `TimedBreach`. */ type TimedBreach as Found,
  /** @deprecated No supported replacement. */ scoreRule as judge,
  /** @deprecated No supported replacement. */ type RuleScore as Judgement,
  /** @deprecated Use `LeaderPeriod`. */ type LeaderPeriod as Reign,
  /** @deprecated Use `ObservationPeriod`. */ type ObservationPeriod as Watch,
} from "../../engine/monitoring/index.ts";

// Internal
export {
  /** @internal */ type ActualBreach,
  /** @internal */ actualBreaches,
  /** @internal */ AlarmMonitor,
  /** @internal */ type AlarmOptions,
  /** @internal */ type AlarmRule,
  /** @internal */ alarmsOf,
  /** @internal */ type Detection,
  /** @internal */ distanceFromQuorum,
  /** @internal */ type DistanceOptions,
  /** @internal */ DurationHistogram,
  /** @internal */ logRecords,
  /** @internal */ Meter,
  /** @internal */ quorumDistance,
  /** @internal */ type QuorumDistance,
  /** @internal */ type RuleScore,
  /** @internal */ scoreRule,
  /** @internal */ shareResponsive,
} from "../../engine/monitoring/index.ts";
export {
  /** @internal */ compareRules,
  /** @internal */ mergeDistributions,
  /** @internal */ type RuleRow,
} from "../deprecated/monitoring.ts";
