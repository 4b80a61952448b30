import type { Data, Layout } from "plotly.js";
import type { PlotlyFigure, TableFigure } from "../figure.ts";
import { okabeIto } from "../palette.ts";
import { table } from "../table.ts";
import { chart, rowAxis } from "./chart.ts";

/** Measurements of several systems, in each of which lower is better. */
export interface Scores {
  /** The learner's system comes first. */
  readonly systems: readonly string[];
  readonly measures: readonly {
    readonly name: string;
    /** The number of decimal places that are shown. */
    readonly digits: number;
    /** One for each system. */
    readonly values: readonly number[];
  }[];
}

const title = "Scores (lower is better)";

const labelsOf = ({ values, digits }: Scores["measures"][number]): readonly string[] =>
  values.map((value) => value.toFixed(digits));

export function scoresTable({ systems, measures }: Scores): TableFigure {
  const rows = measures.map((measure) => ({
    Measure: measure.name,
    // A table would drop the trailing zeros of a number, and aligns a string on the left unless it is padded.
    ...Object.fromEntries(
      labelsOf(measure).map((label, index) => [systems[index], label.padStart(systems[index]!.length)]),
    ),
  }));
  return table(rows, { title });
}

/** In pixels. */
const [barRow, heading] = [21, 38];
const margin = { l: 92, r: 8, t: 72, b: 8 };

/** A grey that stands out from both a light and a dark page. */
const otherColour = "#9aa3ad";

const leftAligned = { xanchor: "left", showarrow: false } as const;

/** A panel's heading starts at the figure's left edge, where it fits on a phone. */
const headingAt = (y: number, name: string) => ({
  text: `<b>${name}</b>`,
  xref: "paper",
  x: 0,
  xshift: 4 - margin.l,
  yref: "paper",
  y,
  yanchor: "bottom",
  ...leftAligned,
});

function describe({ systems, measures }: Scores): string {
  const sentences = measures.map((measure) => {
    const values = labelsOf(measure).map((label, row) => `${systems[row]} ${label}`);
    return `${measure.name}: ${values.join(", ")}.`;
  });
  return sentences.join(" ");
}

/** A panel of bars for each measure. The units differ, so each panel is scaled to its longest bar and has labels instead of an axis. */
export function scoresChart(scores: Scores): PlotlyFigure {
  const { systems, measures } = scores;
  const panelHeight = systems.length * barRow;
  const height = measures.length * (panelHeight + heading) - heading;
  const panels = measures.map((measure, index) => {
    const suffix = index === 0 ? "" : String(index + 1);
    const top = 1 - (index * (panelHeight + heading)) / height;
    const longest = Math.max(...measure.values) || 1;
    const lengths = measure.values.map((value) => value / longest);
    const bars: Data = {
      type: "bar",
      orientation: "h",
      name: measure.name,
      yaxis: `y${suffix}`,
      y: [...systems],
      x: lengths,
      marker: { color: systems.map((_, row) => (row === 0 ? okabeIto.vermillion : otherColour)) },
      hoverinfo: "skip",
    };
    const valueLabels = labelsOf(measure).map((label, row) => ({
      text: row === 0 ? `<b>${label}</b>` : label,
      x: lengths[row],
      xshift: 3,
      yref: `y${suffix}`,
      y: row,
      ...leftAligned,
    }));
    const annotations = [headingAt(top, measure.name), ...valueLabels];
    const axis = {
      ...rowAxis([...systems]),
      domain: [Math.max(0, top - panelHeight / height), top],
      ticksuffix: " ",
      showgrid: false,
      automargin: false,
      fixedrange: true,
    };
    return { bars, annotations, axis: [`yaxis${suffix}`, axis] as const };
  });
  return chart({
    title,
    alt: describe(scores),
    data: panels.map(({ bars }) => bars),
    xTitle: "",
    yTitle: "",
    layout: {
      height: margin.t + height + margin.b,
      margin,
      showlegend: false,
      bargap: 0.25,
      // The range leaves room for the label of the longest bar.
      xaxis: { range: [0, 1.2], tickvals: [], visible: false, fixedrange: true },
      annotations: panels.flatMap(({ annotations }) => annotations) as Layout["annotations"],
      ...Object.fromEntries(panels.map(({ axis }) => axis)),
    },
  });
}
