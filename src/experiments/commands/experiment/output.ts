import { extname } from "node:path";
import {
  formatCsv,
  formatJson,
  SweepError,
  type RunResult,
  type Sweep,
  type MeasureSummary,
} from "../../sweeps/index.ts";
import { type Figure, type TableFigure, tableText, table } from "../../../figures/index.ts";
import { figureOf } from "../../charts/figure-of.ts";
import { shellArgument } from "../../../text/index.ts";
import { FileError } from "../../../tools/protocol-file/import.ts";
import {
  CliError,
  requireHtmlExtension,
  requireWritable,
  writeOutputFile,
  rejectOverwriting,
} from "../../../platform/command/index.ts";
import { experimentExitCode } from "../exit-codes.ts";
import { figureCell, markdownCell, reportPage } from "../../../tools/commands/report-page.ts";
import { CacheError } from "./cache.ts";
import { comparisonTables, type ComparisonReport, formatEstimate, formatNumber } from "./comparison.ts";
import { withImportedFiles } from "../../../tools/protocol-file/imported-files.ts";

export interface OutputFlags {
  readonly format?: "json" | "csv";
  readonly out?: string;
  /** The path of an HTML page to write. */
  readonly figure?: string;
  /** Whether to include units in the CSV header. */
  readonly units?: true;
}

/**
 * Prints the summary tables and writes the requested files. With `--format` but no `--out`, prints only that format.
 */
export async function writeResults(
  sweep: Sweep,
  { format, out, figure, units }: OutputFlags,
  comparison: ComparisonReport | null = null,
): Promise<void> {
  const formatted = (name: "json" | "csv"): string =>
    name === "csv" ? formatCsv(sweep, units === true) : formatJson(sweep);
  if (out !== undefined) await write(out, formatted(formatOf(out, format)));
  if (out === undefined && format !== undefined) {
    process.stdout.write(formatted(format));
  } else {
    const tables = comparison === null ? [] : comparisonTables(sweep, comparison).map(tableText);
    if (comparison?.note !== undefined) tables.push(comparison.note);
    process.stdout.write([summaryText(sweep), ...tables.map((table) => `${table}\n`)].join("\n"));
  }
  if (figure !== undefined) await write(figure, await renderPage(sweep, comparison));
}

const write = (file: string, text: string): Promise<void> =>
  writeOutputFile(file, text, experimentExitCode.file);

const formatOf = (out: string, format: OutputFlags["format"]): "json" | "csv" =>
  format ?? (extname(out) === ".csv" ? "csv" : "json");

/**
 * Checks the output files before a long sweep begins.
 *
 * @param results the JSON results that the command reads.
 * @param module the experiment's file, if one is run.
 */
export async function requireOutput(
  { out, format, figure }: OutputFlags,
  results: readonly (string | undefined)[],
  module?: string,
): Promise<void> {
  requireHtmlExtension("--figure", figure);
  const isResult = out !== undefined && formatOf(out, format) === "json";
  const outputs = [
    { name: "--out", path: out, mayReplace: isResult ? results : [] },
    { name: "--figure", path: figure },
  ];
  await rejectOverwriting(outputs, async () => [...results, ...(await withImportedFiles(module))]);
  await requireWritable([out, figure], experimentExitCode.file);
}

/** Only a few failures are printed, because the rest usually repeat them. */
const maxFailuresShown = 5;

/** Reports failed runs on standard error, each with the command that reproduces it. */
export function printFailures({ runs }: Sweep, nameOrPath: string): void {
  const failures = runs.flatMap((run) => ("error" in run ? [run] : []));
  for (const failure of failures.slice(0, maxFailuresShown)) {
    process.stderr.write(`Failed: ${failure.error}\n    to reproduce: ${commandFor(failure, nameOrPath)}\n`);
  }
  if (failures.length <= maxFailuresShown) return;
  process.stderr.write(
    `… and ${(failures.length - maxFailuresShown).toLocaleString("en")} more; the result lists them all.\n`,
  );
}

function commandFor({ parameters, seed }: RunResult, nameOrPath: string): string {
  const settings = Object.entries(parameters).map(
    ([name, value]) => `--set ${shellArgument(`${name}=${value}`)} `,
  );
  return `paxoslab experiment ${shellArgument(nameOrPath)} ${settings.join("")}--seeds 1 --first-seed ${seed}`;
}

/** Converts errors that the user can fix into a CliError with the right exit code. */
export async function asCliError<T>(work: () => Promise<T>): Promise<T> {
  try {
    return await work();
  } catch (error) {
    if (error instanceof SweepError)
      throw new CliError(error.message, experimentExitCode.badUsage, { cause: error });
    if (error instanceof FileError)
      throw new CliError(error.message, experimentExitCode.file, { cause: error });
    if (error instanceof CacheError) {
      const message = `${error.message} Choose another folder with --cache, or use --no-cache.`;
      throw new CliError(message, experimentExitCode.file, { cause: error });
    }
    throw error;
  }
}

/** Renders a sweep as a self-contained page with its question, its figure and its tables. */
export async function renderPage(sweep: Sweep, comparison: ComparisonReport | null = null): Promise<string> {
  const figure = drawableFigure(sweep);
  const cells = [
    markdownCell(`# ${sweep.question}`),
    figureCell(figure),
    markdownCell(captionOf(sweep)),
    ...(comparison === null
      ? []
      : [
          markdownCell(["## Paired comparison", comparison.note ?? ""].join("\n\n")),
          ...comparisonTables(sweep, comparison).map((table) => figureCell(withoutLineBreaks(table))),
        ]),
    markdownCell("## Numbers"),
    ...Object.keys(sweep.measures).map((name) => figureCell(withoutLineBreaks(tableOf(sweep, name)))),
  ];
  return reportPage(cells);
}

function drawableFigure(sweep: Sweep): Figure {
  try {
    return figureOf(sweep);
  } catch (error) {
    if (!(error instanceof RangeError)) throw error;
    throw new CliError(error.message, experimentExitCode.badUsage, { cause: error });
  }
}

function captionOf({ experiment, seeds, runs, missing, code }: Sweep): string {
  const all = `${runs.length.toLocaleString("en")} runs of the experiment \`${experiment}\``;
  const from = `with seeds ${seeds.first} to ${seeds.first + seeds.count - 1} at each point`;
  const lacking = missing === 0 ? "" : `; ${missing.toLocaleString("en")} runs are missing`;
  const version =
    code === null ? "" : ` Computed by paxoslab ${code.paxoslab}, code ${code.sha256.slice(0, 12)}.`;
  return `${all}, ${from}${lacking}. Intervals and bands show 95 % confidence.${version}`;
}

/** Keeps each confidence interval on one line, even on a narrow page. */
const withoutLineBreaks = (table: TableFigure): TableFigure => ({
  ...table,
  rows: table.rows.map((row) =>
    row.map((cell) => (typeof cell === "string" ? cell.replace(/, (?=\S+\]$)/, ",\u00A0") : cell)),
  ),
});

/** Formats one table per measure, with the mean, quantiles and confidence intervals at each point of the grid. */
export function summaryText(sweep: Sweep): string {
  const { experiment, question, seeds, measures, shard, missing } = sweep;
  const part = shard === null ? "" : `, shard ${shard.index}/${shard.count}`;
  const state = missing === 0 ? "" : `, ${missing.toLocaleString("en")} runs missing`;
  const tables = Object.keys(measures).map((name) => tableText(tableOf(sweep, name)));
  const heading = `${experiment}: ${question}\nSeeds ${seeds.first} to ${seeds.first + seeds.count - 1} at each point${part}${state}; in brackets, 95 % confidence intervals.`;
  return `${[heading, ...tables].join("\n\n")}\n`;
}

/** A row for each point of the grid. */
function tableOf(sweep: Sweep, measure: string): TableFigure {
  const { title, unit } = sweep.measures[measure]!;
  return table(rowsFor(sweep, measure), { title: `${title}${unit === "" ? "" : `, ${unit}`}` });
}

function rowsFor({ summary, measures }: Sweep, measure: string): readonly object[] {
  const isYesOrNo = measures[measure]!.isYesOrNo === true;
  const summaries = summary.map(({ measures }) => measures[measure] as MeasureSummary);
  const someAbsent = summaries.some(({ absent }) => absent > 0);
  const someFailed = summary.some(({ failed }) => failed > 0);
  return summary.map(({ parameters, failed }, index) => {
    const { count, absent, mean, median, p95, most } = summaries[index] as MeasureSummary;
    return {
      ...parameters,
      runs: count,
      ...(someAbsent ? { "did not happen": absent } : {}),
      ...(someFailed ? { failed } : {}),
      mean: formatEstimate(mean),
      ...(isYesOrNo
        ? {}
        : {
            median: formatEstimate(median),
            "95 %": formatEstimate(p95),
            most: most === null ? "" : formatNumber(most),
          }),
    };
  });
}
