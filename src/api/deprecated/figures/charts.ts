/** Charts that are kept for notebooks from earlier releases. */
import { formatDuration } from "../../../protocols/core/index.ts";
import type { Distribution } from "../../../engine/monitoring/index.ts";
import type { Trace } from "../../../engine/sim/index.ts";
import type { PlotlyFigure } from "../../../figures/figure.ts";
import { endOf, inProtocolOrder, messagesOf, paxosRoles } from "../../../figures/messages.ts";
import { chartColour, chartPatterns } from "./messages.ts";
import { hatched, lineStyle, okabeIto } from "../../../figures/palette.ts";
import { chart } from "../../../figures/plotly/chart.ts";
import type { MessageChartOptions } from "../../../figures/plotly/messages-by-kind.ts";
import { requireLatencies, describeLatencies } from "../../../figures/plotly/monitoring.ts";
import { roundStep, unitFor } from "../../../figures/words.ts";
import { formatCount } from "../../../text/index.ts";
import type { Explored } from "../verify.ts";

const colours = [okabeIto.blue, okabeIto.orange, okabeIto.bluishGreen, okabeIto.reddishPurple];

/**
 * Charts state space sizes on a logarithmic scale, to show what one more ballot or crash costs a model
 * checker.
 */
export function statesExplored(
  explored: readonly Explored[],
  options: { readonly title?: string } = {},
): PlotlyFigure {
  const searches = explored.map((search) =>
    search.isAll ? search : { ...search, states: roundedDown(search.states) },
  );
  const names = [...new Set(searches.map(({ series }) => series))];
  return chart({
    title: options.title ?? "How many states there are",
    alt: `Bars on a logarithmic scale. ${searches.map(describeSearch).join("; ")}.`,
    data: names.map((name, index) => {
      const bars = searches.filter(({ series }) => series === name);
      return {
        type: "bar" as const,
        name,
        x: bars.map(({ group }) => group),
        y: bars.map(({ states }) => states),
        text: bars.map(barLabel),
        textposition: "outside" as const,
        // Keep labels vertical and full size, because Plotly would shrink them illegibly to fit a narrow bar.
        textangle: -90,
        constraintext: "none" as const,
        cliponaxis: false,
        marker: hatched(
          colours[index % colours.length] as string,
          bars.map(({ isAll }) => (isAll ? "" : "/")),
          { size: 7 },
        ),
        hovertemplate: `%{x}, ${name}: %{text} states<extra></extra>`,
      };
    }),
    xTitle: "what may happen",
    yTitle: "different states",
    layout: {
      barmode: "group",
      xaxis: { type: "category" },
      // Space for the numbers above the highest bar.
      yaxis: {
        type: "log",
        dtick: 1,
        range: [0, Math.log10(Math.max(1, ...searches.map(({ states }) => states))) + 1.8],
      },
    },
  });
}

/**
 * Rounds down to two significant digits, because a bounded search overshoots its bound by a varying amount.
 */
function roundedDown(states: number): number {
  const unit = 10 ** Math.max(0, String(states).length - 2);
  return Math.floor(states / unit) * unit;
}

const barLabel = ({ states, isAll }: Explored): string =>
  `${isAll ? "" : "> "}${states.toLocaleString("en")}`;

const describeSearch = ({ group, series, states, isAll }: Explored): string =>
  `${group}, ${series}: ${isAll ? "" : "more than "}${formatCount(states, "state")}`;

/** The percentiles that get a tick on the axis. */
const nines = [0, 0.5, 0.9, 0.99, 0.999, 0.9999, 0.99999];

/**
 * Plots the cumulative distribution of latencies. As in HDR histograms, the percentile axis is stretched so that the rare slow
 * commands get as much space as all others.
 * @throws RangeError if there is no distribution, or an empty one.
 */
export function latencyPercentiles(
  distributions: Readonly<Record<string, Distribution>>,
  options: { readonly title?: string } = {},
): PlotlyFigure {
  const sets = Object.entries(distributions);
  if (sets.length === 0) throw new RangeError("latencyPercentiles: pass at least one named distribution.");
  for (const [name, distribution] of sets) requireLatencies(distribution, `"${name}"`);
  const unit = unitFor(Math.max(...sets.map(([, { max }]) => max)));
  const maxCount = Math.max(...sets.map(([, { count }]) => count));
  const ticks = nines.filter((share) => 1 / (1 - share) <= Math.max(10, maxCount * 1.001));
  return chart({
    title: options.title ?? "How long the slowest commands took",
    alt: `Curves of latency over percentiles. ${sets.map(([name, set]) => describeLatencies(name, set)).join(" ")}`,
    data: sets.map(([name, distribution], index) => ({
      type: "scatter",
      mode: "lines",
      name,
      ...curve(distribution, unit.size),
      line: {
        shape: "vh",
        width: 2.4,
        ...lineStyle(index),
      },
      hovertemplate: `${name}: %{text} within %{y:.4~f} ${unit.name}<extra></extra>`,
      showlegend: sets.length > 1,
    })),
    xTitle: "share of commands",
    yTitle: `time to decide, at most (${unit.name})`,
    layout: {
      xaxis: {
        type: "log",
        tickvals: ticks.map((share) => 1 / (1 - share)),
        ticktext: ticks.map((share) => `${Number((share * 100).toFixed(3))} %`),
        range: [0, Math.log10(maxCount) * 1.02],
      },
      yaxis: { rangemode: "tozero" },
    },
  });
}

/** Plots quantile q at x = 1 / (1 - q), which stretches the tail on a logarithmic axis. */
function curve({ buckets, count, min }: Distribution, unit: number) {
  let below = 0;
  const x = [1];
  const y = [min / unit];
  const text = ["0 %"];
  for (const bucket of buckets) {
    below += bucket.count;
    // Cap the quantile at the slowest command, since q = 1 would lie at infinity.
    const share = Math.min(below / count, 1 - 1 / count);
    x.push(1 / (1 - share));
    y.push(bucket.upTo / unit);
    text.push(`${((100 * below) / count).toFixed(3)} %`);
  }
  return { x, y, text };
}

const maxBins = 48;

/** How many messages of each kind were sent in each interval of virtual time. */
export function messagesOverTime(trace: Trace, options: MessageChartOptions = {}): PlotlyFigure {
  const roles = options.roles ?? paxosRoles;
  const messages = messagesOf(trace);
  const last = Math.max(0, ...messages.map(({ sentAt }) => sentAt));
  const unit = unitFor(Math.max(1, last));
  const bin = roundStep(Math.max(1, last) / maxBins / unit.size) * unit.size;
  const bins = Math.floor(last / bin) + 1;
  const kinds = inProtocolOrder(new Set(messages.map(({ kind }) => kind)), roles);
  const patterns = chartPatterns(kinds, roles);
  const data = kinds.map((kind, kindIndex) => {
    const counts = Array.from({ length: bins }, () => 0);
    for (const message of messages) {
      if (message.kind === kind) counts[Math.floor(message.sentAt / bin)]! += 1;
    }
    return {
      type: "bar" as const,
      name: kind,
      x: counts.map((_, index) => ((index + 0.5) * bin) / unit.size),
      y: counts,
      width: bin / unit.size,
      marker: hatched(chartColour(kind, roles), patterns[kindIndex]!, { opacity: 0.6, size: 5 }),
      hovertemplate: `%{y} ${kind} around %{x} ${unit.name}<extra></extra>`,
    };
  });
  return chart({
    trace,
    title: options.title ?? `Messages sent in every ${formatDuration(bin)}, by kind`,
    alt:
      `Stacked bars over ${formatDuration(endOf(trace))} of virtual time: ${formatCount(messages.length, "message")} of kinds ` +
      `${kinds.join(", ")}; the last is sent at ${formatDuration(last)}.`,
    data,
    xTitle: `virtual time (${unit.name})`,
    yTitle: `messages per ${formatDuration(bin)}`,
    layout: { barmode: "stack", bargap: 0 },
  });
}
