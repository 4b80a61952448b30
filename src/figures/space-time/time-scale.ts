import {
  formatDuration,
  milliseconds,
  minutes,
  seconds,
  type Duration,
  type Time,
} from "../../protocols/core/index.ts";
import { roundStep, unitFor, type TimeUnit } from "../words.ts";

/** Converts times to positions on the page. */
export interface TimeScale {
  readonly x: (time: Time) => number;
  readonly ticks: readonly Tick[];
  /** Idle periods that a compressed scale leaves out. */
  readonly breaks: readonly Break[];
  /** The breakpoints of the scale, which is linear between them. */
  readonly points: readonly { readonly x: number; readonly time: Time }[];
  /** The title of the axis, with its unit. */
  readonly title: string;
}

export interface Tick {
  readonly x: number;
  readonly label: string;
}

export interface Break {
  readonly x: number;
  readonly skipped: Duration;
}

export interface TimeRange {
  readonly from: Time;
  readonly to: Time;
}

/** In pixels. */
export interface Extent {
  readonly left: number;
  readonly right: number;
}

const pixelsPerTick = 80;

export function linearScale(range: TimeRange, extent: Extent): TimeScale {
  const segment = createSegment(range, extent);
  const origin = originOf(range);
  const since = { from: range.from - origin, to: range.to - origin };
  const unit = unitFor(Math.max(1, since.to));
  return {
    x: segment.x,
    ticks: absoluteTicks(createSegment(since, extent), unit),
    breaks: [],
    points: endsOf(segment),
    title: `${origin === 0 ? "virtual time" : `time after ${formatDuration(origin)}`} (${unit.name})`,
  };
}

/** The origin for tick labels. Late in a run they count from a round time: "300 ms after 10 min", not "10.005 min". */
function originOf({ from, to }: TimeRange): Time {
  if (from < 10 * (to - from)) return 0;
  const rounds = [minutes(1), seconds(1), milliseconds(100), milliseconds(10), milliseconds(1)];
  return rounds.map((step) => Math.ceil(from / step) * step).find((time) => time <= to) ?? from;
}

/**
 * A scale without the idle periods longer than `idle`; each is marked by a break.
 *
 * @param times - The times of all events, sorted.
 */
export function compressedScale(
  range: TimeRange,
  times: readonly Time[],
  idle: Duration,
  extent: Extent,
): TimeScale {
  const busy = busyRanges(range, times, idle);
  if (busy.length === 1) return linearScale(range, extent);
  // The breaks would take up over half of the axis, so try again with a higher threshold.
  if (2 * breakWidth * (busy.length - 1) > extent.right - extent.left) {
    return compressedScale(range, times, 2 * Math.max(1, idle), extent);
  }
  const segments = layOut(busy, extent);
  const unit = unitFor(Math.max(...busy.map(({ from, to }) => to - from)));
  return {
    x: (time) => positionIn(segments, time),
    ticks: segments.flatMap((segment, index) => relativeTicks(segment, unit, index === segments.length - 1)),
    breaks: segments.slice(1).map((segment, index) => {
      const before = segments[index] as AxisSegment;
      return { x: (before.right + segment.left) / 2, skipped: segment.from - before.to };
    }),
    points: segments.flatMap(endsOf),
    title: `virtual time (// marks omitted idle time)`,
  };
}

/** A part of the axis on which pixels are proportional to time. */
interface AxisSegment extends TimeRange, Extent {
  readonly x: (time: Time) => number;
}

const endsOf = ({ left, right, from, to }: AxisSegment): TimeScale["points"] => [
  { x: left, time: from },
  { x: right, time: to },
];

function createSegment(range: TimeRange, extent: Extent): AxisSegment {
  const pixelsPerMicrosecond = (extent.right - extent.left) / Math.max(1, range.to - range.from);
  return { ...range, ...extent, x: (time) => extent.left + (time - range.from) * pixelsPerMicrosecond };
}

function busyRanges(range: TimeRange, times: readonly Time[], idle: Duration): readonly TimeRange[] {
  const ranges: { from: Time; to: Time }[] = [{ from: range.from, to: range.from }];
  for (const time of [...times, range.to]) {
    const current = ranges.at(-1) as { from: Time; to: Time };
    if (time - current.to > idle) ranges.push({ from: time, to: time });
    else current.to = Math.max(current.to, time);
  }
  return ranges;
}

const breakWidth = 34;

/** Divides the width in proportion to the durations, with a minimum for each part. */
function layOut(ranges: readonly TimeRange[], extent: Extent): readonly AxisSegment[] {
  const available = extent.right - extent.left - breakWidth * (ranges.length - 1);
  const minWidth = Math.min(56, available / ranges.length / 2);
  const spare = available - minWidth * ranges.length;
  const total = ranges.reduce((sum, { from, to }) => sum + to - from, 0);
  let left = extent.left;
  return ranges.map((range) => {
    const share = total === 0 ? 1 / ranges.length : (range.to - range.from) / total;
    const right = left + minWidth + spare * share;
    const segment = createSegment(range, { left, right });
    left = right + breakWidth;
    return segment;
  });
}

function positionIn(segments: readonly AxisSegment[], time: Time): number {
  const after = segments.findIndex((segment) => time <= segment.to);
  const segment = segments.at(after) as AxisSegment;
  if (time >= segment.from || after === 0) return segment.x(time);
  const before = segments[after - 1] as AxisSegment;
  const share = (time - before.to) / (segment.from - before.to);
  return before.right + share * (segment.left - before.right);
}

function absoluteTicks(segment: AxisSegment, unit: TimeUnit): readonly Tick[] {
  const span = Math.max(1, segment.to - segment.from);
  const step = roundStep((span * pixelsPerTick) / (segment.right - segment.left) / unit.size);
  const ticks: Tick[] = [];
  for (let number = Math.ceil(segment.from / unit.size / step - 1e-9); ; number++) {
    const time = number * step * unit.size;
    if (time > segment.to) return ticks;
    ticks.push({ x: segment.x(time), label: tidy(number * step) });
  }
}

/** Ticks for one segment of a compressed axis. The first shows the segment's start time, and the others show offsets from it. */
function relativeTicks(segment: AxisSegment, unit: TimeUnit, isLast: boolean): readonly Tick[] {
  const first = {
    x: segment.x(segment.from),
    label: segment.from === 0 ? "0" : formatDuration(segment.from),
  };
  const span = segment.to - segment.from;
  const rest = absoluteTicks(
    { ...segment, from: 0, to: span, x: (time) => segment.x(segment.from + time) },
    unit,
  );
  return [
    first,
    ...rest
      .filter((tick) => tick.x - first.x > 64 && (isLast || segment.right - tick.x > 24))
      .map((tick) => ({ x: tick.x, label: `+${tick.label} ${unit.name}` })),
  ];
}

const tidy = (value: number): string => String(Number(value.toFixed(6)));
