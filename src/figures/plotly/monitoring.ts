import { formatDuration, type NodeId, type Time } from "../../protocols/core/index.ts";
import type { ActualBreach, AlarmReport, Distribution, TimedBreach } from "../../engine/monitoring/index.ts";
import type { PlotlyFigure } from "../figure.ts";
import { hatched, okabeIto } from "../palette.ts";
import { period, unitFor } from "../words.ts";
import { formatCount } from "../../text/index.ts";
import { chart, rowAxis, ruler, timeBars } from "./chart.ts";
import { readableTicks } from "./decision-curves.ts";

const binsPerDecade = 16;

/**
 * Draws a distribution of latencies as a histogram on a logarithmic axis, where each bucket is a sixth wider than
 * the previous one.
 *
 * @throws RangeError if the distribution is empty.
 */
export function latencyHistogram(
  distribution: Distribution,
  options: { readonly title?: string } = {},
): PlotlyFigure {
  requireLatencies(distribution, "the distribution");
  const unit = unitFor(distribution.p99);
  const bins = logarithmic(distribution);
  const rulers = (["p50", "p90", "p99"] as const).map((name, index) => {
    const words = `${name} ${formatDuration(distribution[name])}`;
    const { shape, annotation } = ruler(
      "vertical",
      distribution[name] / unit.size,
      words,
      okabeIto.vermillion,
      index * 0.08,
    );
    // On a logarithmic axis, Plotly positions shapes by their value but annotations by its logarithm. The first label
    // goes to the left of its line, where the other lines do not cross it.
    const side = index === 0 && { xanchor: "right" as const, xshift: -4 };
    return { shape, annotation: { ...annotation, ...side, x: Math.log10(distribution[name] / unit.size) } };
  });
  return chart({
    title: options.title ?? `Latency of ${formatCount(distribution.count, "command")}`,
    alt: `Histogram with a logarithmic time axis. ${describeLatencies("All commands", distribution)}`,
    data: [
      {
        type: "bar",
        x: bins.map(({ from, to }) => Math.sqrt(from * to) / unit.size),
        y: bins.map(({ count }) => count),
        width: bins.map(({ from, to }) => (to - from) / unit.size),
        marker: { color: okabeIto.blue },
        text: bins.map(
          ({ from, to }) => `${formatDuration(Math.round(from))} to ${formatDuration(Math.round(to))}`,
        ),
        textposition: "none",
        hovertemplate: "%{y} took %{text}<extra></extra>",
        showlegend: false,
      },
    ],
    xTitle: `time to decide (${unit.name}, logarithmic)`,
    yTitle: "commands",
    rulers,
    layout: {
      bargap: 0.04,
      xaxis: { type: "log", ...readableTicks(bins[0]!.from / unit.size, bins.at(-1)!.to / unit.size) },
      // Space for the labels above the highest bar.
      yaxis: { range: [0, 1.25 * Math.max(...bins.map(({ count }) => count))] },
    },
  });
}

interface Bin {
  readonly from: number;
  readonly to: number;
  count: number;
}

/** Regroups a distribution into `binsPerDecade` logarithmic bins per decade, from the first non-empty bin to the last. */
function logarithmic({ buckets }: Distribution): readonly Bin[] {
  const binIndex = (duration: number): number =>
    Math.floor(Math.log10(Math.max(1, duration)) * binsPerDecade);
  const indices = buckets.map(({ upTo }) => binIndex(upTo));
  const first = indices[0] as number;
  const bins = Array.from({ length: (indices.at(-1) as number) - first + 1 }, (_, position): Bin => {
    const edge = (bin: number): number => 10 ** (bin / binsPerDecade);
    return { from: edge(first + position), to: edge(first + position + 1), count: 0 };
  });
  for (const [index, { count }] of buckets.entries())
    bins[(indices[index] as number) - first]!.count += count;
  return bins;
}

function requireLatencies({ count }: Distribution, name: string): void {
  if (count === 0) throw new RangeError(`There is no latency to draw: ${name} is empty.`);
}

const describeLatencies = (name: string, { count: total, p50, p90, p99, max }: Distribution): string =>
  `${name}: ${formatCount(total, "command")}; half of them within ${formatDuration(p50)}, 90 % within ${formatDuration(p90)}, ` +
  `99 % within ${formatDuration(p99)}, the slowest after ${formatDuration(max)}.`;

/** A bar in one lane of the chart. */
interface Bar {
  readonly lane: string;
  readonly from: Time;
  readonly to: Time;
  readonly words: string;
  readonly style: keyof typeof barStyles;
}

/** The actual state and the alarms share colours, so that they are easy to compare. */
const barStyles = {
  risk: { name: "one failure from losing the quorum", color: okabeIto.orange, pattern: "/" },
  stopped: { name: "no quorum", color: okabeIto.vermillion, pattern: "x" },
  asks: { name: "contacting peers", color: "#999999", pattern: "" },
} as const;

const styleBySeverity = { warn: "risk", error: "stopped" } as const;

export interface AlarmTimelineOptions {
  readonly title?: string;
  readonly names?: readonly string[];
  /** The nodes whose alarms are shown; by default all that raised an alarm or were at risk. */
  readonly observers?: readonly NodeId[];
}

/**
 * Charts, for each node, when its quorum was actually at risk, when each rule raised an alarm, and when the node was
 * contacting its peers. The last of these is shown because an alarm clears when the node stops contacting its peers, even
 * if the risk remains.
 */
export function alarmTimeline(
  { alarms, watches }: AlarmReport,
  breaches: readonly ActualBreach[],
  until: Time,
  rules: readonly string[],
  options: AlarmTimelineOptions = {},
): PlotlyFigure {
  const observers =
    options.observers ??
    [...new Set([...breaches, ...alarms].map(({ observer }) => observer))].sort((a, b) => a - b);
  const lane = (node: NodeId, label: string): string =>
    observers.length === 1 ? label : `${options.names?.[node] ?? `node ${node}`}: ${label}`;
  const kinds = ["actual state", ...rules.map(alarmBy), "contacting peers"];
  const lanes = observers.flatMap((node) => kinds.map((label) => lane(node, label)));
  const unit = unitFor(Math.max(1, until));
  const isShown = ({ observer }: { readonly observer: NodeId }): boolean => observers.includes(observer);
  const truth = breaches
    .filter(isShown)
    .flatMap(({ observer, to, findings }) => segments(lane(observer, "actual state"), findings, to ?? until));
  const raised = alarms
    .filter(isShown)
    .flatMap(({ observer, rule, clearedAt, findings }) =>
      segments(lane(observer, alarmBy(rule)), findings, clearedAt ?? until),
    );
  const asking = watches.filter(isShown).map(({ observer, from, to }): Bar => {
    return {
      lane: lane(observer, "contacting peers"),
      from,
      to: to ?? until,
      words: "contacting peers",
      style: "asks",
    };
  });
  const bars = [...truth, ...raised, ...asking].filter((bar) => lanes.includes(bar.lane));
  return chart({
    title: options.title ?? "Quorum at risk, and alarms",
    alt: describeLanes(bars, lanes),
    data: (Object.keys(barStyles) as (keyof typeof barStyles)[])
      .filter((style) => bars.some((bar) => bar.style === style))
      .map((style) => series(style, bars, unit.size)),
    xTitle: `virtual time (${unit.name})`,
    yTitle: "",
    layout: {
      barmode: "overlay",
      xaxis: { range: [0, until / unit.size] },
      yaxis: { ...rowAxis(lanes), title: { text: "" } },
      height: Math.min(900, 170 + 34 * lanes.length),
    },
  });
}

const alarmBy = (rule: string): string => `alarm: ${rule}`;

/** One bar for each period with the same finding. */
function segments(lane: string, findings: readonly TimedBreach[], to: Time): readonly Bar[] {
  return findings.map(({ at: from, severity, words }, position) => {
    return { lane, from, to: findings[position + 1]?.at ?? to, words, style: styleBySeverity[severity] };
  });
}

function series(style: keyof typeof barStyles, all: readonly Bar[], unit: number) {
  const { name, color, pattern } = barStyles[style];
  const bars = all
    .filter((bar) => bar.style === style)
    .map(({ lane, from, to, words }) => {
      return { row: lane, from, length: Math.max(to - from, 1), words: `${words}<br>${period(from, to)}` };
    });
  return {
    // Its row label makes a legend entry redundant.
    ...timeBars({ name, showlegend: style !== "asks" }, bars, unit, {
      width: style === "asks" ? 0.2 : 0.8,
      marker: hatched(color, pattern, { opacity: 0.6 }),
    }),
    hovertemplate: "%{y}<br>%{text}<extra></extra>",
  };
}

function describeLanes(bars: readonly Bar[], lanes: readonly string[]): string {
  const perLane = lanes.map((lane) => {
    const own = bars.filter((bar) => bar.lane === lane);
    const times = own.map(({ from, to }) => period(from, to));
    return `${lane}: ${own.length === 0 ? "nothing" : times.join(", ")}`;
  });
  return `Timeline with ${formatCount(lanes.length, "lane")}. ${perLane.join("; ")}.`;
}
