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
} from "../../sweeps/index.ts";
import { type TableFigure, table } from "../../../figures/index.ts";
import { fileLimits, readJsonText } from "../../../platform/files/index.ts";
import { cannotBeRead, CliError } from "../../../platform/command/index.ts";
import { experimentExitCode } from "../exit-codes.ts";

/** What to compare: two values of a parameter within one sweep, or the sweep with an earlier baseline. */
export type CompareTarget =
  | { readonly kind: "designs"; readonly by: string; readonly between: readonly [Value, Value] }
  | { readonly kind: "baseline"; readonly earlier: NamedSweep };

export interface ComparisonReport {
  readonly first: string;
  readonly second: string;
  readonly comparisons: readonly Comparison[];
  /** A warning if the two sweeps were produced by different code. */
  readonly note?: string;
}

/** @throws SweepError if the two sides have no runs in common. */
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
      `${name} was produced by different code (${versions[0]}; this sweep: ${versions[1]}). If the two use random numbers differently, ` +
      "the same seed gives a different run, so the intervals are still valid but wider.",
  };
}

/** One table per measure, with the difference and the ratio at each point that both sides share. */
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

/** Advises how many seeds are needed to estimate the difference to within 1 % of the first mean. */
export function seedsNeededText(sweep: Sweep, { comparisons }: ComparisonReport, measure: string): string {
  const needed = seedsNeeded(sweep, { measure, margin: 1, isRelative: true }, comparisons);
  const { title, isYesOrNo } = sweep.measures[measure]!;
  const margin = isYesOrNo === true ? "1 percentage point" : "1 %";
  if (needed <= sweep.seeds.count)
    return `These seeds are enough to estimate the difference in “${title}” to ± ${margin}.\n`;
  if (!Number.isFinite(needed)) return "";
  const seeds = needed.toLocaleString("en");
  return `Estimating the difference in “${title}” to ± ${margin} takes about ${seeds} seeds at each point: use --precision 1%\n`;
}

/** Reads a saved result, in any encoding that a Windows program may have given it. */
export async function readSweep(name: string): Promise<NamedSweep> {
  try {
    return { name, sweep: parseJson(await readJsonText(name, fileLimits.sweep)) };
  } catch (error) {
    if (!(error instanceof SweepError)) throw cannotBeRead(name, error, experimentExitCode.file);
    const message = `${name} is not an experiment result: ${error.message}`;
    throw new CliError(message, experimentExitCode.file, { cause: error });
  }
}

/** Formats an estimate with its confidence interval, as in `0.95 [0.91, ?]`. */
export function formatEstimate(estimate: Estimate | null): string {
  if (estimate === null) return "";
  const { value, low, high } = estimate;
  return `${formatNumber(value)} [${formatBound(low)}, ${formatBound(high)}]`;
}

const formatBound = (bound: number | null): string => (bound === null ? "?" : formatNumber(bound));

/** Rounds to four significant digits, which is enough for a table. The saved result keeps full precision. */
export function formatNumber(value: number): string {
  return value.toLocaleString(
    "en",
    Math.abs(value) < 1_000 ? { maximumSignificantDigits: 4 } : { maximumFractionDigits: 0 },
  );
}
