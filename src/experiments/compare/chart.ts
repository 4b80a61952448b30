/** Draws a comparison as lines against a number, and otherwise as labelled bars. Red always means unsafe. */
import type { Data, Layout } from "plotly.js";
import { chart, lightTheme, okabeIto, panels, seriesStyle, type PlotlyFigure } from "../../figures/index.ts";
import { formatCount, formatList } from "../../text/index.ts";
import { line, numericAxis } from "../charts/index.ts";
import type { MeasureSummary } from "../sweeps/index.ts";
import { amber, labelledBars, withFootnote, type Bar } from "./bars.ts";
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
  const footnote = isLines ? `${note} Error bars are 95% confidence intervals.` : note;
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
    layout: withFootnote(layout, footnote, isLines ? 56 : 8),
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

/** One panel for each quantity and point. */
function bars({ x, points, plot }: Request, results: readonly Result[]): Drawing {
  const groups = plot.flatMap((name) => {
    const longest =
      Math.max(0, ...results.flatMap(({ row }) => (Number.isFinite(row[name]) ? row[name]! : []))) || 1;
    const barOf = (row: Row): Bar => ({
      label: row.protocol,
      length: Number.isFinite(row[name]) ? row[name]! / longest : Infinity,
      text: [labelOf(row, name), troubleIn(row)].filter(Boolean).join("; "),
      colour: row.unsafe > 0 ? red : row.unanswered > 0 ? amber : okabeIto.blue,
    });
    return points.map((point) => ({
      heading: `<b>${inWords(point)[x]}</b>: ${titles[name]}`,
      bars: results.flatMap(({ row }) => (row[x] === point[x] ? barOf(row) : [])),
    }));
  });
  return { ...labelledBars(groups), xTitle: "" };
}
