import type { Data } from "plotly.js";
import { formatDuration, milliseconds } from "../../protocols/core/index.ts";
import type { PlotlyFigure } from "../figure.ts";
import { okabeIto } from "../palette.ts";
import { formatCount } from "../../text/index.ts";
import { chart, rowAxis, ruler, steppedArea, timeBars, type Ruler } from "./chart.ts";

/** A stepped area with one rate for each time window, dropping to 0 after the last. */
function rateArea(series: object, rates: readonly number[], window: number, unit: number, colour: string) {
  const y = [...rates, 0];
  return steppedArea({ ...series, x: y.map((_, index) => (index * window) / unit), y }, colour, 1.8);
}

/** The record of a run on a real cluster. All times are in milliseconds since the clients started. */
export interface ClusterRecord {
  /** Describes the implementation that the nodes ran. */
  readonly words: string;
  readonly nodes: number;
  readonly duration: number;
  /** The times at which clients received responses. */
  readonly answeredAt: readonly number[];
  readonly faults: readonly {
    readonly kind: string;
    readonly nodes: readonly number[];
    readonly from: number;
    readonly to: number;
    readonly words: string;
  }[];
  readonly verdict: string;
  /** The time of the first response that cannot be linearized; null if there was none. */
  readonly violationAt: number | null;
}

const faultStyles = {
  stall: { name: "disk stalled", color: okabeIto.reddishPurple, shape: "|" },
  kill: { name: "killed", color: okabeIto.vermillion, shape: "" },
  pause: { name: "paused", color: okabeIto.orange, shape: "/" },
  cut: { name: "cut off", color: okabeIto.blue, shape: "x" },
  delay: { name: "delayed messages", color: okabeIto.skyBlue, shape: "." },
  fill: { name: "disk full", color: okabeIto.reddishPurple, shape: "-" },
} as const;

/** Charts the response rate over time. Below it, a lane for each node shows the faults that were injected at that node. */
export function clusterTimeline(run: ClusterRecord, { title = run.verdict } = {}): PlotlyFigure {
  const last = Math.max(run.duration, ...run.answeredAt.slice(-1));
  const window = windowFor(last);
  const rates = ratesOf(run.answeredAt, window, last);
  const lanes = Array.from({ length: run.nodes }, (_, node) => `node ${node}`);
  const rulers = run.violationAt === null ? [] : [violationMark(run.violationAt, last)];
  return chart({
    title,
    alt: describeClusterRun(run, rates, window),
    data: [
      {
        ...rateArea({}, rates, window, 1_000, okabeIto.bluishGreen),
        hovertemplate: "%{y:.0f} responses per second at %{x:.1f} s<extra></extra>",
        showlegend: false,
      },
      ...Object.entries(faultStyles).flatMap(([kind, style]) => barsOf(run, kind, style)),
    ],
    xTitle: "time (s)",
    yTitle: "responses per second",
    rulers,
    layout: {
      height: 330 + 26 * run.nodes,
      barmode: "overlay",
      xaxis: { range: [0, last / 1_000], anchor: "y2" },
      yaxis: { domain: [0.48, 1], rangemode: "tozero" },
      yaxis2: { domain: [0, 0.42], ...rowAxis(lanes), automargin: true },
    },
  });
}

function violationMark(at: number, last: number): Ruler {
  const { shape, annotation } = ruler("vertical", at / 1_000, "not linearizable", okabeIto.vermillion);
  return { shape, annotation: { ...annotation, xanchor: at > last / 2 ? "right" : "left" } };
}

function barsOf(
  { faults }: ClusterRecord,
  kind: string,
  { name, color, shape }: (typeof faultStyles)[keyof typeof faultStyles],
): readonly Data[] {
  const bars = faults
    .filter((fault) => fault.kind === kind)
    .flatMap(({ nodes, from, to, words }) =>
      nodes.map((node) => ({ row: `node ${node}`, from, length: to - from, words })),
    );
  if (bars.length === 0) return [];
  const pattern = { shape, fillmode: "overlay", fgcolor: "rgba(255,255,255,0.7)", size: 6 } as const;
  return [
    {
      ...timeBars({ name, yaxis: "y2" }, bars, 1_000, { width: 0.7, marker: { color, pattern } }),
      hovertemplate: "%{text}, from %{base:.1f} s on<extra></extra>",
      showlegend: true,
    },
  ];
}

/** A window length in milliseconds that gives about 60 windows, and is at least 100. */
function windowFor(duration: number): number {
  return Math.max(100, Math.ceil(duration / 60 / 100) * 100);
}

function ratesOf(answeredAt: readonly number[], window: number, last: number): readonly number[] {
  const counts = Array.from({ length: Math.floor(last / window) + 1 }, () => 0);
  for (const at of answeredAt) counts[Math.floor(at / window)]! += 1;
  return counts.map((answers) => (answers * 1_000) / window);
}

function describeClusterRun(
  { words, nodes, answeredAt, faults, duration, verdict }: ClusterRecord,
  rates: readonly number[],
  window: number,
): string {
  const time = (span: number): string => formatDuration(milliseconds(span));
  const faultDescriptions = faults.map(({ words, from, to }) => `${words} from ${time(from)} to ${time(to)}`);
  const silent = rates.filter((rate) => rate === 0).length;
  return (
    `${verdict}. ${nodes} nodes run ${words} and answer ${formatCount(answeredAt.length, "command")} in ${time(duration)}; ` +
    `${formatCount(silent, "window")} of ${time(window)} without a response. ` +
    (faultDescriptions.length === 0 ? "No faults are injected." : `Faults: ${faultDescriptions.join("; ")}.`)
  );
}
