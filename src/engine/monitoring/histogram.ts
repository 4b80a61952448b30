import { Float64Histogram } from "hdr-histogram-js";
import type { Duration } from "../../protocols/core/index.ts";

/**
 * A histogram of durations with a relative error below 0.1% at any magnitude, whose size does not depend on the number
 * of samples (Tene's HDR histogram, with three significant digits).
 */
export class DurationHistogram {
  readonly #counts: Float64Histogram;

  constructor() {
    // The resolution is 1 µs, and the range grows with the recorded values.
    this.#counts = new Float64Histogram(1, 2, 3);
    this.#counts.autoResize = true;
  }

  /** @param duration - in whole microseconds. */
  record(duration: Duration, count = 1): void {
    this.#counts.recordValueWithCount(duration, count);
  }

  distribution(): Distribution {
    const counts = this.#counts;
    if (counts.totalCount === 0) return nothingRecorded;
    const at = (share: number): Duration => counts.getValueAtPercentile(share * 100);
    return {
      count: counts.totalCount,
      min: counts.getValueAtPercentile(0),
      mean: counts.mean,
      p50: at(0.5),
      p90: at(0.9),
      p99: at(0.99),
      p999: at(0.999),
      max: at(1),
      buckets: bucketsOf(counts),
    };
  }
}

/**
 * A histogram of durations with its mean and percentiles, as plain data. A duration is reported as the upper bound
 * of its bucket.
 */
export interface Distribution {
  readonly count: number;
  /** All 0 if nothing was recorded. */
  readonly min: Duration;
  readonly mean: Duration;
  readonly p50: Duration;
  readonly p90: Duration;
  readonly p99: Duration;
  readonly p999: Duration;
  readonly max: Duration;
  /** The non-empty buckets, in ascending order of duration. */
  readonly buckets: readonly Bucket[];
}

/** One bar of a histogram of durations, identified by its upper bound. */
export interface Bucket {
  readonly upTo: Duration;
  readonly count: number;
}

/**
 * Summarises durations as a histogram with percentiles.
 *
 * @example
 * const { p50, p99 } = distributionOf([milliseconds(3), milliseconds(4), milliseconds(90)]);
 */
export function distributionOf(durations: Iterable<Duration>): Distribution {
  const histogram = new DurationHistogram();
  for (const duration of durations) histogram.record(duration);
  return histogram.distribution();
}

const nothingRecorded: Distribution = {
  count: 0,
  min: 0,
  mean: 0,
  p50: 0,
  p90: 0,
  p99: 0,
  p999: 0,
  max: 0,
  buckets: [],
};

function bucketsOf(counts: Float64Histogram): readonly Bucket[] {
  const buckets: Bucket[] = [];
  const recorded = counts.recordedValuesIterator;
  recorded.reset();
  while (recorded.hasNext()) {
    // The iterator reuses one object, so copy its fields.
    const { valueIteratedTo: upTo, countAtValueIteratedTo: count } = recorded.next();
    buckets.push({ upTo, count });
  }
  return buckets;
}
