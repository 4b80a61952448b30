import { groupedBy } from "../../../protocols/core/index.ts";
import type { Trace } from "../../../engine/sim/index.ts";
import type { PlotlyFigure } from "../figure.ts";
import {
  chartColour,
  chartPatterns,
  dropLabels,
  inProtocolOrder,
  messagesOf,
  paxosRoles,
  type Flight,
  type MessageRoles,
} from "../messages.ts";
import { hatched, okabeIto } from "../palette.ts";
import { formatCount } from "../../../text/index.ts";
import { chart } from "./chart.ts";

/** The options of `messagesByKind`. */
export interface MessageChartOptions {
  readonly title?: string;
  readonly roles?: MessageRoles;
}

const fates: readonly { readonly name: string; readonly colour: string; readonly pattern: string }[] = [
  { name: "delivered", colour: okabeIto.blue, pattern: "" },
  { name: dropLabels.loss, colour: okabeIto.vermillion, pattern: "/" },
  { name: dropLabels.partition, colour: okabeIto.orange, pattern: "x" },
  { name: dropLabels.crashed, colour: okabeIto.reddishPurple, pattern: "." },
  { name: "still in flight", colour: "#999999", pattern: "-" },
];

/** Charts how many messages of each kind were sent, delivered and lost. */
export function messagesByKind(trace: Trace, options: MessageChartOptions = {}): PlotlyFigure {
  const messages = messagesOf(trace);
  const kinds = inProtocolOrder(new Set(messages.map(({ kind }) => kind)), options.roles ?? paxosRoles);
  const tally = (kind: string, fate: string): number =>
    messages.filter((flight) => flight.kind === kind && fateOf(flight) === fate).length;
  const data = fates
    .map(({ name, colour, pattern }) => ({
      type: "bar" as const,
      orientation: "h" as const,
      name,
      x: kinds.map((kind) => tally(kind, name)),
      y: [...kinds],
      marker: hatched(colour, pattern),
      hovertemplate: `%{x} %{y}: ${name}<extra></extra>`,
    }))
    .filter(({ x }) => x.some((number) => number > 0));
  const lost = messages.filter(({ end }) => end.kind === "dropped").length;
  const perKind = kinds.map(
    (kind) => `${messages.filter((message) => message.kind === kind).length} ${kind}`,
  );
  return chart({
    trace,
    title: options.title ?? "Messages by kind, delivered and lost",
    alt: `Bar chart of ${formatCount(messages.length, "message")}: ${perKind.join(", ")}; ${lost} of them lost.`,
    data,
    xTitle: "messages sent",
    yTitle: "",
    layout: {
      barmode: "stack",
      yaxis: { autorange: "reversed", title: { text: "" } },
      height: 150 + 42 * kinds.length,
    },
  });
}

function fateOf({ end }: Flight): string {
  if (end.kind === "dropped") return dropLabels[end.why];
  return end.kind === "delivered" ? "delivered" : "still in flight";
}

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
    return { name, commands, tally: groupedBy(sent, ({ kind }) => kind), total: sent.length };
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
