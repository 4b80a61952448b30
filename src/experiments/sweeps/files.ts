import { SweepError, type Measures, type Value } from "./experiment.ts";
import { isMeasured, keyOf, validateExperiment, validateGrid, runsOf } from "./plan.ts";
import { assemble, type Heading, type Sweep } from "./sweep.ts";
import Papa from "papaparse";

/**
 * Formats the runs of a sweep as CSV, with columns for the parameters, `seed`, the measures and `error`. A missing
 * measurement is an empty cell.
 *
 * @param hasUnits whether the header includes units, as in `time (ms)`.
 */
export function formatCsv(sweep: Sweep, hasUnits?: boolean): string;
export function formatCsv(sweep: Sweep): string;

export function formatCsv({ parameters, measures, runs }: Sweep, hasUnits?: boolean): string {
  const fields = [...Object.keys(parameters), "seed", ...Object.keys(measures), "error"];
  const data = runs.map((run) => {
    const measured = "error" in run ? { error: run.error } : run.measures;
    const record: Readonly<Record<string, Value | null>> = { ...run.parameters, seed: run.seed, ...measured };
    return fields.map((field) => record[field] ?? "");
  });
  // Compare with `true`, because `sweeps.map(formatCsv)` passes an array index as `hasUnits`.
  const headings = hasUnits === true ? fields.map((field) => headingOf(field, measures)) : fields;
  return `${Papa.unparse({ fields: headings, data }, { newline: "\n" })}\n`;
}

export function headingOf(field: string, measures: Measures): string {
  const unit = Object.hasOwn(measures, field) ? measures[field]!.unit : "";
  return unit === "" ? field : `${field} (${unit})`;
}

const format = "paxoslab-experiment";
const version = 1;

/**
 * Formats a sweep as JSON with one run on each line, so that two files can be diffed. Numbers survive the round trip
 * exactly.
 */
export function formatJson(sweep: Sweep): string {
  const fields = Object.entries({ format, version, ...sweep }).map(
    ([name, value]) =>
      `  ${JSON.stringify(name)}: ${Array.isArray(value) ? formatArray(value) : JSON.stringify(value)}`,
  );
  return `{\n${fields.join(",\n")}\n}\n`;
}

function formatArray(items: readonly unknown[]): string {
  if (items.length === 0) return "[]";
  return `[\n${items.map((item) => `    ${JSON.stringify(item)}`).join(",\n")}\n  ]`;
}

/**
 * Parses the output of {@link formatJson} and recomputes the summaries.
 *
 * @throws SweepError if the string is not the result of an experiment. The message gives only the reason.
 */
export function parseJson(text: string): Sweep {
  const read = parseObject(text);
  if (read.format !== format) throw new SweepError(`its "format" field is not ${format}.`);
  if (read.version !== version) {
    throw new SweepError(
      `it uses format version ${String(read.version)}, but this release of paxoslab supports only version ${version}.`,
    );
  }
  const { experiment, question, parameters, measures, seeds, plot, code, shard, runs } = read;
  validateExperiment({
    name: experiment,
    question,
    parameters,
    measures,
    seeds: seeds?.count,
    ...(plot === null ? {} : { plot }),
    run: parseJson,
  });
  if (!Array.isArray(runs)) throw new SweepError("it has no list of runs.");
  const heading: Heading = { experiment, question, parameters, measures, seeds, plot, code };
  validateGrid({ parameters, seeds, shard: shard ?? null });
  requireWritable(heading);
  validateRuns(heading, runs);
  return assemble(heading, shard, runs);
}

type SweepFile = Sweep & { readonly format?: unknown; readonly version?: unknown };

function parseObject(text: string): SweepFile {
  try {
    const read: unknown = JSON.parse(text);
    if (typeof read === "object" && read !== null) return read as SweepFile;
  } catch (error) {
    throw new SweepError(`it is not valid JSON (${(error as Error).message}).`, { cause: error });
  }
  throw new SweepError("it is not a JSON object.");
}

/** The maximum length of a JavaScript string, which limits the size of a result file. */
const maxMegabytes = 512;

/**
 * Rejects a sweep too large to fit in a result file. Even a small shard file can describe such a sweep, and loading the shard
 * would enumerate every one of its runs.
 */
function requireWritable({ parameters, seeds }: Heading): void {
  const lists = Object.entries(parameters);
  const runs = lists.reduce((product, [, values]) => product * values.length, seeds.count);
  const perRun = lists.reduce(
    (sum, [name, values]) => sum + `"${name}":`.length + JSON.stringify(values).length / values.length,
    0,
  );
  if (runs * perRun > maxMegabytes * 2 ** 20)
    throw new SweepError(`the complete sweep would exceed the limit of ${maxMegabytes} MB.`);
}

/**
 * Checks that every run is well-formed, unique and part of the sweep. It does not check that a run belongs to this
 * shard, because that depends on the order of the parameters, which other tools may change when they rewrite the JSON.
 * {@link mergeShards} detects missing runs.
 */
function validateRuns({ parameters, measures, seeds }: Heading, runs: Sweep["runs"]): void {
  const expected = new Set(runsOf(parameters, seeds, null).map(keyOf));
  const names = Object.keys(measures);
  for (const [index, run] of runs.entries()) {
    if (!isResult(run, names))
      throw new SweepError(
        `its run ${index + 1} needs parameters, and either an error or a number or null for each measure.`,
      );
    if (expected.delete(keyOf(run))) continue;
    throw new SweepError(
      `it has a run that is a duplicate or does not belong to the sweep: ${JSON.stringify(run)}.`,
    );
  }
}

function isResult(run: unknown, names: readonly string[]): boolean {
  const { parameters, measures, error } = Object(run) as Readonly<Record<string, unknown>>;
  if (typeof parameters !== "object" || parameters === null) return false;
  if (error !== undefined) return typeof error === "string";
  return isMeasured(measures) && names.every((name) => name in measures);
}
