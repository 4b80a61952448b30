/** Draws a comparison as lines against a number, and otherwise as labelled bars. Red always means unsafe. */
import type { Data, Layout } from "plotly.js";
import {
  chart,
  lightTheme,
  okabeIto,
  panels,
  seriesStyle,
  wrapText,
  type PlotlyFigure,
} from "../../figures/index.ts";
import { formatCount, formatList } from "../../text/index.ts";
import { line, numericAxis } from "../charts/index.ts";
import type { MeasureSummary } from "../sweeps/index.ts";
import type { Conditions, Quantity, Request } from "./options.ts";
import { troubleIn, type Result, type Row } from "./rows.ts";

const titles: Readonly<Record<Quantity, string>> = {
  wait: "median wait (ms)",
  p95: "95th percentile of the wait (ms)",
  p99: "99th percentile of the wait (ms)",
  messages: "messages for a command",
  writes: "writes for a command",
};

const axisTitles: Readonly<Record<keyof Conditions, string>> = {
  nodes: "nodes",
  clients: "clients at once",
  delay: "delay of a message (ms)",
  loss: "share of messages lost",
  disk: "time of a write (ms)",
  fault: "fault",
  timeout: "timeout (ms)",
};

const inWords = ({
  nodes,
  clients,
  delay,
  loss,
  disk,
  fault,
  timeout,
}: Conditions): Record<keyof Conditions, string> => ({
  nodes: formatCount(nodes, "node"),
  clients: formatCount(clients, "client"),
  delay: `${delay} ms a message`,
  loss: `${Number((100 * loss).toPrecision(6))}% loss`,
  disk: `${disk} ms a write`,
  fault: fault === "none" ? "no fault" : fault,
  timeout: `timeout ${timeout} ms`,
});

const red = lightTheme.fault;

/** @param notes sentences to show below the chart. */
export function comparisonChart(
  request: Request,
  results: readonly Result[],
  notes: readonly string[],
): PlotlyFigure {
  const { x, points, plot, runs } = request;
  const unsafe = [...new Set(results.flatMap(({ row }) => (row.unsafe > 0 ? row.protocol : [])))];
  const title =
    unsafe.length === 0
      ? `${formatList([...new Set(results.map(({ row }) => row.protocol))])}${points.length > 1 ? `, by ${axisTitles[x]}` : ""}`
      : `${formatList(unsafe)} ${unsafe.length > 1 ? "are" : "is"} unsafe: open("${unsafe[0]}") shows how`;
  const shared = Object.entries(inWords(points[0]!)).filter(
    ([name]) => name !== x && points[0]![name as keyof Conditions] !== 0,
  );
  const setting = `${shared.map(([, words]) => words).join(", ")}; ${formatCount(runs, "run")} each.`;
  const isLines = points.length > 1 && x !== "fault";
  const { data, layout, xTitle } = isLines ? lines(request, results) : bars(request, results);
  const note = [setting, ...notes].join(" ");
  const values = (row: Row): string[] =>
    plot.flatMap((name) => (row[name] === null ? [] : `${titles[name]} ${labelOf(row, name) || "infinite"}`));
  const noteLines = wrapText(isLines ? `${note} Error bars are 95% confidence intervals.` : note, 12, 380);
  const { l: left, b: bottom } = layout.margin as { readonly l: number; readonly b: number };
  const room = 16 * noteLines.length;
  const footnote = {
    text: noteLines.join("<br>"),
    font: { size: 12 },
    xref: "paper",
    x: 0,
    xanchor: "left",
    xshift: 4 - left,
    yref: "paper",
    y: 0,
    yanchor: "top",
    yshift: isLines ? -56 : -8,
    align: "left",
    showarrow: false,
  } as const;
  return chart({
    title,
    alt: [
      ...results.map(
        ({ row }) =>
          `${row.protocol}, ${inWords(row)[x]}: ${[...values(row), troubleIn(row)].filter(Boolean).join("; ")}.`,
      ),
      note,
    ].join("\n"),
    data,
    xTitle,
    yTitle: "",
    layout: {
      ...layout,
      annotations: [...layout.annotations!, footnote],
      height: layout.height! + room,
      margin: { ...layout.margin, b: bottom + room },
    },
  });
}

const labelOf = (row: Row, name: Quantity): string =>
  Number.isFinite(row[name]) ? row[name]!.toLocaleString("en") : "";

interface Drawing {
  readonly data: readonly Data[];
  readonly layout: Partial<Layout>;
  readonly xTitle: string;
}

function lines({ x, points, plot }: Request, results: readonly Result[]): Drawing {
  const { axes, layout } = panels(
    plot.map((name) => titles[name]),
    { rangemode: "tozero", exponentformat: "none" },
  );
  const xs = points.map((point) => point[x] as number);
  const isLog = Math.min(...xs) > 0 && Math.max(...xs) / Math.min(...xs) >= 50;
  const protocols = [...Map.groupBy(results, ({ row }) => row.protocol)];
  const data = plot.flatMap((name, panel) =>
    protocols.flatMap(([protocol, own], nth) => {
      const sorted = own.toSorted((a, b) => (a.row[x] as number) - (b.row[x] as number));
      const series = {
        name: protocol,
        points: sorted.map((result) => ({
          x: result.row[x],
          runs: result.row.runs,
          measures: { [name]: summaryOf(result, name) },
        })),
      };
      return line(series, { estimate: "median", isAlone: false, name, nth, axis: axes[panel]!, panel });
    }),
  );
  const marks = [
    ...Map.groupBy(
      results.filter(({ row }) => troubleIn(row) !== ""),
      ({ row }) => row[x] as number,
    ),
  ].flatMap(([at, here]) =>
    here.map(
      ({ row }, below) =>
        ({
          text: `${row.protocol}:<br>${row.unsafe > 0 ? `${row.unsafe} unsafe` : `${row.unanswered} unanswered`}`,
          font: {
            size: 11,
            color:
              row.unsafe > 0
                ? red
                : seriesStyle(protocols.findIndex(([name]) => name === row.protocol)).color,
          },
          x: isLog ? Math.log10(at) : at,
          xanchor: at === Math.max(...xs) ? "right" : at === Math.min(...xs) ? "left" : "center",
          yref: "paper",
          y: 1,
          yanchor: "top",
          yshift: -28 * below,
          showarrow: false,
        }) as const,
    ),
  );
  return {
    data,
    xTitle: `${axisTitles[x]}${isLog ? ", logarithmic" : ""}`,
    layout: {
      ...layout,
      annotations: [...layout.annotations!, ...marks],
      xaxis: { anchor: axes.at(-1) as "y", ...numericAxis(xs, isLog) },
    },
  };
}

function summaryOf({ row, estimates }: Result, name: Quantity): MeasureSummary {
  const count = row.unsafe > 0 ? 0 : row.runs - row.unanswered;
  return { count, median: Number.isFinite(row[name]) ? estimates[name] : null } as MeasureSummary;
}

/** One panel for each quantity and point, from top to bottom, so that the labels fit on a phone. */
function bars({ x, points, plot }: Request, results: readonly Result[]): Drawing {
  const groups = plot.flatMap((name) =>
    points.map((point) => ({
      name,
      point,
      rows: results.flatMap(({ row }) => (row[x] === point[x] ? row : [])),
    })),
  );
  const labels = groups[0]!.rows.map(({ protocol }) => wrapText(protocol, 13, 120));
  const left = 16 + 8 * Math.max(...labels.flat().map(({ length }) => length));
  const { axes, layout } = panels(
    groups.map(({ name, point }) => `<b>${inWords(point)[x]}</b>: ${titles[name]}`),
    { type: "category", autorange: "reversed", dtick: 1, ticksuffix: " ", showgrid: false },
    (labels.some((label) => label.length > 1) ? 34 : 23) * groups[0]!.rows.length,
    32,
  );
  const data = groups.map(({ name, rows }, panel): Data => {
    // Each bar is labelled with its value, so the axis needs no scale, and each quantity can have its own.
    const longest =
      Math.max(0, ...results.flatMap(({ row }) => (Number.isFinite(row[name]) ? row[name]! : []))) || 1;
    const lengthOf = (row: Row): number => (Number.isFinite(row[name]) ? row[name]! / longest : full);
    const isInside = (row: Row): boolean => troubleIn(row) !== "" && lengthOf(row) > full / 2;
    return {
      type: "bar",
      orientation: "h",
      yaxis: axes[panel]!,
      y: labels.map((label) => label.join("<br>")),
      x: rows.map(lengthOf),
      text: rows.map((row) => [labelOf(row, name), troubleIn(row)].filter(Boolean).join("; ")),
      textposition: rows.map((row) => (isInside(row) ? "inside" : "outside")) as never,
      insidetextanchor: "middle",
      insidetextfont: { color: "white" },
      marker: {
        color: rows.map(({ unsafe, unanswered }) =>
          unsafe > 0 ? red : unanswered > 0 ? amber : okabeIto.blue,
        ),
      },
      cliponaxis: false,
      constraintext: "none",
      hoverinfo: "skip",
      showlegend: false,
    } as Data;
  });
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
  return { data, xTitle: "", layout: { ...layout, xaxis, annotations, bargap: 0.2, height, margin } };
}

/** The length of a bar without a value. The longest value has the length 1, which leaves room for its label. */
const full = 1.15;

/** Dark enough for white text. */
const amber = "#946200";
