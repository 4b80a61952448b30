import type { Trace } from "../../../../engine/sim/index.ts";
import type { PlotlyFigure } from "../../../../figures/figure.ts";
import { inProtocolOrder, messagesOf, paxosRoles } from "../../../../figures/messages.ts";
import { hatched } from "../../../../figures/palette.ts";
import { chart } from "../../../../figures/plotly/chart.ts";
import type { MessageChartOptions } from "../../../../figures/plotly/messages-by-kind.ts";
import { chartColour, chartPatterns } from "../messages.ts";

/** A number of commands with the runs that executed them. */
export interface Workload {
  readonly name: string;
  readonly commands: number;
  /** A single run, or one run for each command. Messages from a node to itself are not counted. */
  readonly traces: readonly Trace[];
}

/** Charts messages per command, with a bar for each workload that is split by message kind. */
export function messagesPerCommand(
  workloads: readonly Workload[],
  options: MessageChartOptions = {},
): PlotlyFigure {
  const { title = "Messages per command", roles = paxosRoles } = options;
  const tallies = workloads.map(({ name, commands, traces }) => {
    const sent = traces.flatMap((trace) => messagesOf(trace)).filter(({ from, to }) => from !== to);
    return { name, commands, tally: Map.groupBy(sent, ({ kind }) => kind), total: sent.length };
  });
  const kinds = inProtocolOrder(new Set(tallies.flatMap(({ tally }) => [...tally.keys()])), roles);
  const patterns = chartPatterns(kinds, roles);
  const round = (value: number): number => Math.round(value * 100) / 100;
  return chart({
    title,
    alt: tallies
      .map(({ name, commands, tally, total }) => {
        const parts = kinds.flatMap((kind) => {
          const number = tally.get(kind)?.length ?? 0;
          return number === 0 ? [] : [`${round(number / commands)} ${kind}`];
        });
        return `${name}: ${round(total / commands)} messages per command (${parts.join(", ")}).`;
      })
      .join(" "),
    data: kinds.map((kind, index) => ({
      type: "bar" as const,
      orientation: "h" as const,
      name: kind,
      x: tallies.map(({ commands, tally }) => round((tally.get(kind)?.length ?? 0) / commands)),
      y: tallies.map(({ name }) => name),
      marker: hatched(chartColour(kind, roles), patterns[index]!),
      hovertemplate: `%{x} ${kind}<extra>%{y}</extra>`,
    })),
    xTitle: "messages per command",
    yTitle: "",
    layout: {
      barmode: "stack",
      yaxis: { autorange: "reversed", title: { text: "" } },
      height: 170 + 50 * workloads.length,
    },
  });
}
