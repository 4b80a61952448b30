/** Horizontal bars in panels from top to bottom, so that their labels fit on a phone. Each states its value, so the axis needs no scale. */
import type { Data, Layout } from "plotly.js";
import { panels, wrapText } from "../../figures/index.ts";

export interface Bar {
  readonly label: string;
  /** Up to 1, which leaves room for a number after the bar. Anything more fills the panel. */
  readonly length: number;
  readonly text: string;
  readonly colour: string;
  /** Default: if the text would not fit after the bar. */
  readonly isTextInside?: true;
}

/** Dark enough for white text. */
export const amber = "#946200";

const full = 1.15;

/** @param groups each has the same labels. */
export function labelledBars(
  groups: readonly { readonly heading: string; readonly bars: readonly Bar[] }[],
): {
  readonly data: readonly Data[];
  readonly layout: Partial<Layout>;
} {
  const labels = groups[0]!.bars.map(({ label }) => wrapText(label, 13, 120));
  const left = 16 + 8 * Math.max(...labels.flat().map(({ length }) => length));
  const { axes, layout } = panels(
    groups.map(({ heading }) => heading),
    { type: "category", autorange: "reversed", dtick: 1, ticksuffix: " ", showgrid: false },
    (labels.some((label) => label.length > 1) ? 34 : 23) * labels.length,
    32,
  );
  const isInside = ({ length, text, isTextInside }: Bar): boolean =>
    isTextInside ?? length > (text.length > 8 ? full / 2 : 1);
  const data = groups.map(
    ({ bars }, panel) =>
      ({
        type: "bar",
        orientation: "h",
        yaxis: axes[panel]!,
        y: labels.map((label) => label.join("<br>")),
        x: bars.map(({ length }) => (length > 1 ? full : length)),
        text: bars.map(({ text }) => text),
        textposition: bars.map((bar) => (isInside(bar) ? "inside" : "outside")) as never,
        insidetextanchor: "middle",
        insidetextfont: { color: "white" },
        marker: { color: bars.map(({ colour }) => colour) },
        cliponaxis: false,
        constraintext: "none",
        hoverinfo: "skip",
        showlegend: false,
      }) as Data,
  );
  const xaxis = {
    anchor: axes.at(-1) as "y",
    range: [0, full],
    showticklabels: false,
    showgrid: false,
    fixedrange: true,
  };
  const annotations = layout.annotations!.map((heading) => ({ ...heading, xshift: 4 - left }));
  const margin = { ...layout.margin, l: left, r: 40, b: 16 };
  const height = layout.height! - layout.margin!.b! + margin.b;
  return { data, layout: { ...layout, xaxis, annotations, bargap: 0.2, height, margin } };
}

/** @param gap between the lowest panel and the note, in pixels. */
export function withFootnote(layout: Partial<Layout>, note: string, gap: number): Partial<Layout> {
  const lines = wrapText(note, 12, 380);
  const { l: left, b: bottom } = layout.margin as { readonly l: number; readonly b: number };
  const room = 16 * lines.length;
  const footnote = {
    text: lines.join("<br>"),
    font: { size: 12 },
    xref: "paper",
    x: 0,
    xanchor: "left",
    xshift: 4 - left,
    yref: "paper",
    y: 0,
    yanchor: "top",
    yshift: -gap,
    align: "left",
    showarrow: false,
  } as const;
  return {
    ...layout,
    annotations: [...layout.annotations!, footnote],
    height: layout.height! + room,
    margin: { ...layout.margin, b: bottom + room },
  };
}
