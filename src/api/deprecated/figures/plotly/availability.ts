import { formatCount } from "../../../../text/index.ts";
import { formatDuration, type NodeId } from "../../../../protocols/core/index.ts";
import type { Metrics } from "../../../../engine/monitoring/index.ts";
import type { PlotlyFigure } from "../../../../figures/figure.ts";
import { okabeIto } from "../../../../figures/palette.ts";
import { unitFor } from "../../../../figures/words.ts";
import { chart, ruler, type Ruler } from "../../../../figures/plotly/chart.ts";
import { rateArea } from "../../../../figures/plotly/cluster-timeline.ts";
import { shade } from "../messages.ts";

export interface AvailabilityOptions {
  readonly title?: string;
  /** The labels of the nodes. Default: `node 0` and so on. */
  readonly names?: readonly string[];
  /** The shortest gap to shade, in windows. Default: 2. */
  readonly leastGap?: number;
}

type AvailabilityMetrics = Pick<Metrics, "answers" | "leaders" | "until">;

/** Charts the rate of responses to clients over time, marking leader changes and the longest outage. */
export function availability(metrics: AvailabilityMetrics, options: AvailabilityOptions = {}): PlotlyFigure {
  const { answers, until } = metrics;
  const { window, perWindow } = answers;
  const unit = unitFor(Math.max(1, until));
  const perSecond = perWindow.map((count) => (count * 1e6) / window);
  const top = Math.max(1, ...perSecond);
  const marks = [
    ...gapMark(metrics, unit.size, options.leastGap ?? 2),
    ...leaderMarks(metrics, unit.size, options),
  ];
  return chart({
    title: options.title ?? "Responses to clients over time",
    alt: describeResponses(metrics, options),
    data: [
      {
        ...rateArea({ name: "responses" }, perSecond, window, unit.size, okabeIto.blue),
        hovertemplate: `%{y:.0f} responses per second from %{x:.4~f} ${unit.name} on<extra></extra>`,
        showlegend: false,
      },
    ],
    xTitle: `virtual time (${unit.name})`,
    yTitle: `responses per second, in windows of ${formatDuration(window)}`,
    rulers: marks,
    layout: {
      xaxis: { range: [0, until / unit.size] },
      // Space for the labels above the highest window.
      yaxis: { range: [0, top * 1.3] },
    },
  });
}

/** Shades the longest period without a response and labels it with its duration. */
function gapMark({ answers }: AvailabilityMetrics, unit: number, minGap: number): readonly Ruler[] {
  const { longestSilence: gap, window } = answers;
  if (gap === null || gap.to - gap.from < minGap * window) return [];
  return [
    {
      shape: shade(gap.from / unit, gap.to / unit, "paper", 0.22),
      annotation: {
        x: gap.to / unit,
        yref: "paper",
        y: 0.72,
        text: `no response for ${formatDuration(gap.to - gap.from)}`,
        showarrow: false,
        xanchor: "left",
        xshift: 6,
        font: { color: okabeIto.vermillion },
      },
    },
  ];
}

/** Marks elections and crashes of leaders, but not the end of a leader's term for other reasons. */
function leaderMarks(
  { leaders }: AvailabilityMetrics,
  unit: number,
  { names }: AvailabilityOptions,
): readonly Ruler[] {
  const name = (node: NodeId): string => names?.[node] ?? `node ${node}`;
  // Stagger the labels over three lines, or those of a crash and the next election would collide on a phone.
  let labels = 0;
  const lift = (): number => 0.02 + 0.07 * (labels++ % 3);
  return leaders.reigns.flatMap(({ node, from, to, ended }) => {
    const elected = ruler("vertical", from / unit, `${name(node)} leads`, okabeIto.bluishGreen, lift());
    if (ended !== "crashed" || to === null) return [elected];
    const crash = ruler("vertical", to / unit, `${name(node)} crashes`, okabeIto.vermillion, lift());
    const line = { color: okabeIto.vermillion, width: 1.6, dash: "dot" as const };
    return [
      elected,
      {
        shape: { ...crash.shape, line },
        annotation: { ...crash.annotation, xanchor: "right", xshift: -4 },
      },
    ];
  });
}

function describeResponses(
  { answers, leaders, until }: AvailabilityMetrics,
  { names }: AvailabilityOptions,
): string {
  const { perWindow, window, longestSilence: gap } = answers;
  const total = perWindow.reduce((sum, count) => sum + count, 0);
  const outage =
    gap === null
      ? ""
      : ` The longest outage lasts ${formatDuration(gap.to - gap.from)} and starts at ${formatDuration(gap.from)}.`;
  const leaderTerms = leaders.reigns.map(
    ({ node, from }) => `${names?.[node] ?? `node ${node}`} from ${formatDuration(from)} on`,
  );
  return (
    `Line chart of ${formatCount(total, "response")} over ${formatDuration(until)}, in windows of ${formatDuration(window)}.` +
    `${outage}${leaderTerms.length === 0 ? "" : ` Leaders: ${leaderTerms.join(", ")}.`}`
  );
}
