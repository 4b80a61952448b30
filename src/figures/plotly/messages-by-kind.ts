import type { Trace } from "../../engine/sim/index.ts";
import type { PlotlyFigure } from "../figure.ts";
import {
  dropLabels,
  inProtocolOrder,
  messagesOf,
  paxosRoles,
  type Flight,
  type MessageRoles,
} from "../messages.ts";
import { hatched, okabeIto } from "../palette.ts";
import { formatCount } from "../../text/index.ts";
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
