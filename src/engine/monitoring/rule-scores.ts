/** Scores alarm rules against the faults that really happened in a run. */
import type { Duration, Time } from "../../protocols/core/index.ts";
import type { ActualBreach } from "./rules.ts";
import type { Alarm, ObservationPeriod, AlarmReport } from "./alarms.ts";

/** How well the alarms of a rule match the actual breaches. */
export interface RuleScore {
  readonly rule: string;
  /** One for each breach that lasted long enough to be detected. */
  readonly detections: readonly Detection[];
  /** Alarms without an actual breach at that time or just before. */
  readonly falseAlarms: readonly Alarm[];
}

export interface Detection {
  /** The actual breach of the rule. */
  readonly danger: ActualBreach;
  /** The time from the breach to the alarm; null if there was no alarm. */
  readonly delay: Duration | null;
}

/** Compares alarms with actual breaches. */
export function scoreRule(
  { alarms, watches, within }: AlarmReport,
  breaches: readonly ActualBreach[],
  rule: string,
): RuleScore {
  const own = alarms.filter((alarm) => alarm.rule === rule);
  const detections = breaches
    .filter((danger) => watches.some((watch) => sees(watch, danger, within)))
    .map((danger) => ({ danger, delay: delayOf(danger, own) }));
  const falseAlarms = own.filter((alarm) => !breaches.some((danger) => explains(danger, alarm, within)));
  return { rule, detections, falseAlarms };
}

/**
 * Whether the observer was watching for long enough to detect a breach. Detection takes up to twice `within`, because an answer
 * may be in flight when the breach begins.
 */
function sees({ observer, from, to }: ObservationPeriod, danger: ActualBreach, within: Duration): boolean {
  if (observer !== danger.observer) return false;
  return end(to, danger.to) - Math.max(from, danger.from) > 2 * within;
}

function delayOf(danger: ActualBreach, alarms: readonly Alarm[]): Duration | null {
  const alarm = alarms.find(
    ({ observer, raisedAt, clearedAt }) =>
      observer === danger.observer && raisedAt < end(danger.to) && end(clearedAt) > danger.from,
  );
  return alarm === undefined ? null : Math.max(0, alarm.raisedAt - danger.from);
}

function explains(danger: ActualBreach, { observer, raisedAt, clearedAt }: Alarm, within: Duration): boolean {
  return observer === danger.observer && danger.from < end(clearedAt) && end(danger.to) + within > raisedAt;
}

const end = (...times: readonly (Time | null)[]): Time => Math.min(...times.map((time) => time ?? Infinity));
