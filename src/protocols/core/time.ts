/**
 * Virtual time, in microseconds since the start of the simulation. It is an integer so that no rounding occurs and a
 * trace is identical on every machine.
 */
export type Time = number;

/** A length of virtual time, in whole microseconds. Create one with {@link milliseconds} or {@link seconds}. */
export type Duration = number;

/** A duration of `count` microseconds, rounded to an integer. */
export const microseconds = (count: number): Duration => Math.round(count);
/**
 * A duration of `count` milliseconds.
 *
 * @example
 * const timeout: TimerSpan = { min: milliseconds(150), max: milliseconds(300) };
 */
export const milliseconds = (count: number): Duration => Math.round(count * 1_000);
/** A duration of `count` seconds. */
export const seconds = (count: number): Duration => Math.round(count * 1_000_000);
/** A duration of `count` minutes. */
export const minutes = (count: number): Duration => Math.round(count * 60_000_000);

/** Formats a duration in a suitable unit: `850 µs`, `12.5 ms`, `3.2 s`, `30 min`. */
export function formatDuration(duration: Duration): string {
  if (duration < 1_000) return `${duration} µs`;
  if (duration < 1_000_000) return `${trim(duration / 1_000)} ms`;
  if (duration < 120_000_000) return `${trim(duration / 1_000_000)} s`;
  return `${trim(duration / 60_000_000)} min`;
}

const trim = (value: number): string => value.toFixed(value < 10 ? 2 : 1).replace(/\.?0+$/, "");

/** The timeouts of a protocol whose nodes replace an unresponsive leader. */
export interface LeaderTiming {
  /** The time between two heartbeats. By default 50 ms. */
  readonly heartbeat: Duration;
  /**
   * The minimum election timeout: how long a node waits for a silent leader or an undecided election. By default 200 ms.
   */
  readonly patience: Duration;
  /** The maximum random jitter that is added to `patience`, so that nodes do not campaign at once. By default 200 ms. */
  readonly spread: Duration;
  /** The interval at which a node resubmits unanswered requests. By default 300 ms. */
  readonly retry: Duration;
}

export const defaultLeaderTiming: LeaderTiming = {
  heartbeat: milliseconds(50),
  patience: milliseconds(200),
  spread: milliseconds(200),
  retry: milliseconds(300),
};
