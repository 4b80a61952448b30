import Papa from "papaparse";
import {
  SweepError,
  type Experiment,
  type Measures,
  type Point,
  type Value,
} from "../../../experiments/sweeps/experiment.ts";
import type { RunResult } from "../../../experiments/sweeps/plan.ts";
import { headingOf } from "../../../experiments/sweeps/files.ts";

/**
 * Parses the output of {@link formatCsv}.
 *
 * @throws SweepError if the CSV does not match the experiment. The message gives the line or column.
 */
export function parseCsv<P extends Point, M extends Measures>(
  text: string,
  { parameters, measures }: Pick<Experiment<P, M>, "parameters" | "measures">,
): readonly RunResult<P, M>[] {
  const withoutUnit = new Map(Object.keys(measures).map((name) => [headingOf(name, measures), name]));
  const { data, meta } = Papa.parse<Readonly<Record<string, string>>>(text, {
    header: true,
    skipEmptyLines: true,
    transformHeader: (heading) => withoutUnit.get(heading) ?? heading,
  });
  const fields = [...Object.keys(parameters), "seed", ...Object.keys(measures), "error"];
  const missingField = fields.find((field) => meta.fields?.includes(field) !== true);
  if (missingField !== undefined) throw new SweepError(`The CSV header has no column ${missingField}.`);
  return data.map((row, index) => {
    const cell = (field: string): string => row[field] ?? "";
    const number = (field: string): number => parseNumber(cell(field), `${field} in line ${index + 2}`);
    const point = Object.entries<readonly Value[]>(parameters).map(([name, [sample]]) => {
      if (typeof sample === "number") return [name, number(name)];
      return [name, typeof sample === "boolean" ? cell(name) === "true" : cell(name)];
    });
    const run = { parameters: Object.fromEntries(point) as P, seed: number("seed") };
    if (cell("error") !== "") return { ...run, error: cell("error") };
    const measured = Object.keys(measures).map((name) => [name, cell(name) === "" ? null : number(name)]);
    return { ...run, measures: Object.fromEntries(measured) };
  });
}

function parseNumber(text: string, where: string): number {
  const number = Number(text);
  if (text !== "" && Number.isFinite(number)) return number;
  throw new SweepError(`The CSV value of ${where} is not a number: ${JSON.stringify(text)}.`);
}
