import {
  compareDesigns,
  compareSweeps,
  parseJson,
  seedsNeeded,
  SweepError,
  type Comparison,
  type NamedSweep,
  type Sweep,
  type Value,
  type Estimate,
} from "../../../course/experiments/index.ts";
import { type TableFigure, table } from "../../../course/figures/index.ts";
import { fileLimits, readJsonText } from "../../../notebook/files/index.ts";
import { CliError, fileTrouble } from "../errors.ts";
import { experimentExitCode } from "../exit-codes.ts";

/** Two designs of the same sweep, or a sweep and an earlier one. */
export type CompareTarget =
  | { readonly kind: "designs"; readonly by: string; readonly between: readonly [Value, Value] }
  | { readonly kind: "baseline"; readonly earlier: NamedSweep };

export interface ComparisonReport {
  readonly first: string;
  readonly second: string;
  readonly comparisons: readonly Comparison[];
  /** A warning, if the two were made by different code. */
  readonly note?: string;
}

/** @throws SweepError if there is nothing in common. */
export function compareWith(sweep: Sweep, target: CompareTarget): ComparisonReport {
  if (target.kind === "designs") {
    const [first, second] = target.between.map((value) => `${target.by}=${value}`);
    return {
      first: first!,
      second: second!,
      comparisons: compareDesigns(sweep, target.by, target.between),
    };
  }
  const { name, sweep: earlier } = target.earlier;
  try {
    const comparisons = compareSweeps(earlier, sweep);
    return { first: "before", second: "this sweep", comparisons, ...otherCodeNote(name, earlier, sweep) };
  } catch (error) {
    if (!(error instanceof SweepError)) throw error;
    throw new SweepError(`${name} cannot be compared with this sweep. ${error.message}`, { cause: error });
  }
}

function otherCodeNote(name: string, earlier: Sweep, sweep: Sweep): Pick<ComparisonReport, "note"> {
  if (earlier.code?.sha256 === sweep.code?.sha256) return {};
  const versions = [earlier, sweep].map(({ code }) =>
    code === null ? "a notebook" : `paxoslab ${code.paxoslab}`,
  );
  return {
    note:
      `${name} was made by other code (${versions[0]}; this sweep: ${versions[1]}). Where that draws other random numbers, ` +
      "the same seed is another run: the intervals still hold, but are wider.",
  };
}

/** For each measure a table: a row for each point that both have, with the difference and the ratio. */
export function comparisonTables(
  { measures }: Pick<Sweep, "measures">,
  { first, second, comparisons }: ComparisonReport,
): readonly TableFigure[] {
  return Object.entries(measures).map(([name, { title, unit, isYesOrNo }]) => {
    const rows = comparisons.map(({ parameters, measures }) => {
      const { pairs, difference, ratio, ...means } = measures[name]!;
      return {
        ...parameters,
        pairs,
        [first]: formatEstimate(means.first),
        [second]: formatEstimate(means.second),
        difference: formatEstimate(difference),
        ...(isYesOrNo === true ? {} : { ratio: formatEstimate(ratio) }),
      };
    });
    return table(rows, { title: `${title}${unit === "" ? "" : `, ${unit}`}: ${second} against ${first}` });
  });
}

/** How many seeds a difference needs that is known to 1 % of the first mean. */
export function seedsNeededText(sweep: Sweep, { comparisons }: ComparisonReport, measure: string): string {
  const needed = seedsNeeded(sweep, { measure, margin: 1, isRelative: true }, comparisons);
  const { title, isYesOrNo } = sweep.measures[measure]!;
  const margin = isYesOrNo === true ? "1 percentage point" : "1 %";
  if (needed <= sweep.seeds.count)
    return `These seeds are enough to know the difference in “${title}” to ± ${margin}.\n`;
  if (!Number.isFinite(needed)) return "";
  const seeds = needed.toLocaleString("en");
  return `To know the difference in “${title}” to ± ${margin} takes about ${seeds} seeds at each point: --precision 1%\n`;
}

/** A result in a file. It may have been saved by a program on Windows. */
export async function readSweep(name: string): Promise<NamedSweep> {
  try {
    return { name, sweep: parseJson(await readJsonText(name, fileLimits.sweep)) };
  } catch (error) {
    const sentence =
      error instanceof SweepError
        ? `${name} is no result of an experiment: ${error.message}`
        : `${name} cannot be read: ${fileTrouble(error)}.`;
    throw new CliError(sentence, experimentExitCode.file, { cause: error });
  }
}

/** `0.95 [0.91, ?]`: the estimate, and its interval. */
export function formatEstimate(estimate: Estimate | null): string {
  if (estimate === null) return "";
  const { value, low, high } = estimate;
  return `${formatNumber(value)} [${end(low)}, ${end(high)}]`;
}

const end = (bound: number | null): string => (bound === null ? "?" : formatNumber(bound));

/** Four digits tell enough in a table; the result has all of them. */
export function formatNumber(value: number): string {
  return value.toLocaleString(
    "en",
    Math.abs(value) < 1_000 ? { maximumSignificantDigits: 4 } : { maximumFractionDigits: 0 },
  );
}
