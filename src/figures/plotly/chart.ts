import type { Data, Layout } from "plotly.js";
import type { Trace } from "../../engine/sim/index.ts";
import type { PlotlyFigure } from "../figure.ts";
import { displayable } from "../mime.ts";
import { neutralGrid, neutralInk, translucent } from "../palette.ts";
import { wrapText } from "../space-time/svg.ts";
import { withExplanation } from "../words.ts";

export interface Chart {
  readonly title: string;
  readonly alt: string;
  readonly data: readonly Data[];
  readonly xTitle: string;
  readonly yTitle: string;
  readonly layout?: Partial<Layout>;
  /** Lines and bands across the chart, with their labels. */
  readonly rulers?: readonly Ruler[];
  /** The run that the chart shows; if it ended without a result, the chart says why. */
  readonly trace?: Pick<Trace, "explanation">;
}

/** Builds a chart in the lab's style. Text and grid lines inherit the host page's colours if it defines any. */
export function chart(content: Chart): PlotlyFigure {
  const { title, alt, data, xTitle, yTitle, layout = {}, rulers, trace = {} } = content;
  const explanation = trace.explanation?.text;
  // Plotly clips titles instead of wrapping them, so wrap to the width of a phone.
  const titleLines = wrapText(title, 15, 340);
  const lower = 20 * (titleLines.length - 1);
  const { height = 400, margin = { l: 64, r: 24, t: 56, b: 56 } } = layout;
  return displayable({
    kind: "plotly",
    title,
    alt: withExplanation(trace, alt) ?? "",
    data,
    layout: {
      paper_bgcolor: "rgba(0, 0, 0, 0)",
      plot_bgcolor: "rgba(0, 0, 0, 0)",
      legend: legendBelow,
      ...layout,
      ...(rulers && {
        shapes: rulers.map(({ shape }) => shape),
        annotations: rulers.map(({ annotation }) => annotation),
      }),
      height: height + (layout.height === undefined ? 0 : lower),
      margin: { ...margin, t: (margin.t ?? 56) + lower + (explanation === undefined ? 0 : 24) },
      title: {
        text: titleLines.join("<br>"),
        x: 0,
        xref: "container",
        xanchor: "left",
        y: 1,
        yref: "container",
        yanchor: "top",
        // Plotly positions a multi-line title higher than a single-line one.
        pad: { l: 4, t: titleLines.length === 1 ? 12 : 23 },
        font: { size: 15, weight: 600 },
        ...(explanation === undefined
          ? {}
          : { subtitle: { text: explanation, font: { size: 13, weight: 400 } } }),
        ...(typeof layout.title === "object" ? layout.title : {}),
      },
      xaxis: {
        title: { text: xTitle.includes("<br>") ? xTitle : wrapTitle(xTitle), standoff: 12 },
        automargin: true,
        ...layout.xaxis,
      },
      // With a standoff, the title keeps clear of the labels, however long they are.
      yaxis: { title: { text: yTitle, standoff: 12 }, automargin: true, ...layout.yaxis },
      template: neutralTemplate,
      meta: { followsPage: true },
    },
    // Plotly's toolbar would cover the title, and offers to upload the chart.
    config: { responsive: true, displayModeBar: false },
  });
}

/** The title of a horizontal axis, in lines that fit on a phone. */
const wrapTitle = (title: string): string => wrapText(title, 14, 360).join("<br>");

/** The title of an axis, with a note below it in lines that fit on a phone. */
export function withNote(title: string, note: string): string {
  return `${wrapTitle(title)}<br><span style="font-size: 11px">${wrapText(note, 11, 330).join("<br>")}</span>`;
}

const neutralAxis = { gridcolor: neutralGrid, zerolinecolor: neutralGrid, linecolor: neutralGrid };

/** A template that is readable on both light and dark pages, for hosts such as VS Code that define no colours. */
const neutralTemplate: NonNullable<Layout["template"]> = {
  layout: {
    font: { family: "system-ui, sans-serif", size: 13, color: neutralInk },
    hoverlabel: { bgcolor: "#20262e", bordercolor: "#4a535e", font: { color: "#f3f5f7" } },
    xaxis: neutralAxis,
    yaxis: neutralAxis,
  },
};

export interface Ruler {
  readonly shape: Partial<Layout["shapes"][number]>;
  readonly annotation: Partial<Layout["annotations"][number]>;
}

/** A labelled reference line across the chart, such as a quorum size or a percentile. */
export function ruler(
  orientation: "vertical" | "horizontal",
  value: number,
  words: string,
  colour: string,
  lift = 0,
): Ruler {
  const line = { color: colour, width: 1.6, dash: "dash" as const };
  const label = { text: words, showarrow: false, xanchor: "left" } as const;
  if (orientation === "vertical") {
    return {
      shape: { type: "line", x0: value, x1: value, yref: "paper", y0: 0, y1: 1, line },
      annotation: { x: value, yref: "paper", y: 1 - lift, ...label, yanchor: "top", xshift: 4 },
    };
  }
  return {
    shape: { type: "line", xref: "paper", x0: 0, x1: 1, y0: value, y1: value, line },
    annotation: { xref: "paper", x: 0, y: value, ...label, yanchor: "bottom" },
  };
}

/** A category axis that lists these rows from top to bottom. */
export const rowAxis = (rows: string[]) =>
  ({
    type: "category",
    categoryorder: "array",
    categoryarray: rows,
    range: [rows.length - 0.5, -0.5],
  }) satisfies Partial<Layout["yaxis"]>;

/** A legend below the figure, where it can have as many lines as it needs. */
const legendBelow: Partial<Layout["legend"]> = {
  orientation: "h",
  x: 0,
  xanchor: "left",
  yref: "container",
  y: 0,
  yanchor: "bottom",
  traceorder: "normal",
};

/** In pixels: the space for each panel's heading, and the top, bottom and left margins of the figure. */
const [usualHeading, top, bottom, left] = [44, 76, 100, 56];

/**
 * Several panels share a fixed height, so that all of them are on a laptop's screen together with the x axis, the legend and a
 * cell's knobs. From the fifth on, they make the figure taller rather than become illegible.
 */
function panelHeight(count: number): number {
  const [shared, min, max] = [424, 64, 230];
  return Math.max(min, Math.min(max, Math.floor((shared - (count - 1) * usualHeading) / count)));
}

/**
 * Lays out stacked panels with a shared x axis. Each title goes above its panel, where it fits on any screen.
 *
 * @param height - The height of each panel, in pixels, and `heading` that of the space above it.
 */
export function panels(
  titles: readonly string[],
  yaxis: Partial<Layout["yaxis"]>,
  height = panelHeight(titles.length),
  heading = usualHeading,
): { readonly axes: readonly string[]; readonly layout: Partial<Layout> } {
  const all = titles.length * height + (titles.length - 1) * heading;
  const edges = titles.map((_, index) => {
    const upper = 1 - (index * (height + heading)) / all;
    return { upper, lower: Math.max(0, upper - height / all) };
  });
  const axes = titles.map((_, index) => (index === 0 ? "y" : `y${index + 1}`));
  const axisLayouts = edges.map(({ upper, lower }, index) => [
    `yaxis${index === 0 ? "" : index + 1}`,
    { ...yaxis, title: { text: "" }, domain: [lower, upper], automargin: true },
  ]);
  return {
    axes,
    layout: {
      height: top + all + bottom,
      margin: { l: left, r: 24, t: top, b: bottom },
      // Align the title with the left edge to save space on narrow screens, and keep it below the toolbar.
      title: { xref: "container", x: 0, yref: "container", y: 1, yanchor: "top", pad: { l: 4, t: 30 } },
      legend: legendBelow,
      annotations: titles.map((text, index) => ({
        text,
        xref: "paper",
        x: 0,
        xanchor: "left",
        yref: "paper",
        y: edges[index]!.upper,
        yanchor: "bottom",
        yshift: 4,
        xshift: 4 - left,
        align: "left",
        showarrow: false,
      })),
      ...Object.fromEntries(axisLayouts),
    },
  };
}

interface TimeBar {
  readonly row: string;
  readonly from: number;
  readonly length: number;
  /** For the tooltip, as `%{text}`. */
  readonly words: string;
}

/**
 * Horizontal bars on a time axis.
 * @param unit - The duration of one axis unit.
 */
export function timeBars<Series extends object, Style extends object>(
  series: Series,
  bars: readonly TimeBar[],
  unit: number,
  style: Style,
) {
  return {
    type: "bar" as const,
    orientation: "h" as const,
    ...series,
    y: bars.map(({ row }) => row),
    base: bars.map(({ from }) => from / unit),
    x: bars.map(({ length }) => length / unit),
    ...style,
    text: bars.map(({ words }) => words),
    textposition: "none" as const,
  };
}

/** A step line through the given points, with the area below it filled. */
export function steppedArea<Points extends object>(
  points: Points,
  color: string,
  width: number,
  opacity = 0.18,
) {
  const line = { shape: "hv", width, color } as const;
  const fillcolor = translucent(color, opacity);
  return {
    type: "scatter" as const,
    mode: "lines" as const,
    ...points,
    line,
    fill: "tozeroy" as const,
    fillcolor,
  };
}
