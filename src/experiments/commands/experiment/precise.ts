import {
  planSweep,
  seedsNeeded,
  SweepError,
  type Comparison,
  type Experiment,
  type Precision,
  type RunResult,
  type Sweep,
} from "../../sweeps/index.ts";
import type { SweepTask, SweepResult } from "./sweep.ts";

/** The value of `--precision`: `5%`, `0.5` or `time=5%`. */
export interface PrecisionOption {
  readonly measure?: string;
  readonly margin: number;
  readonly isRelative: boolean;
}

/** Resolves the measure that the precision applies to. The default is the first one that the experiment plots. */
export function resolvePrecision({ name, measures, plot }: Experiment, option: PrecisionOption): Precision {
  const measure = option.measure ?? mainMeasure({ measures, plot: plot ?? null });
  if (Object.hasOwn(measures, measure)) return { ...option, measure };
  throw new SweepError(
    `${name} does not measure ${measure}; it measures ${Object.keys(measures).join(", ")}.`,
  );
}

export function mainMeasure({ measures, plot }: Pick<Sweep, "measures" | "plot">): string {
  const drawn = plot === null ? undefined : plot.kind === "distribution" ? plot.measure : plot.y[0];
  return drawn ?? Object.keys(measures)[0]!;
}

/** The minimum number of seeds at each point, because fewer give too poor an estimate of the variance. */
const minSeeds = 30;
const maxSeeds = 10_000;

/**
 * Adds seeds until the precision is reached. The result equals that of a plain sweep with the final number of seeds.
 */
export async function runUntilPrecise(
  task: SweepTask,
  precision: Precision,
  run: (task: SweepTask) => Promise<SweepResult>,
  comparisonsOf: (sweep: Sweep) => readonly Comparison[] | undefined,
): Promise<SweepResult> {
  const { experiment, parameters, seeds } = task.plan;
  const points = Object.values(parameters).reduce((product, values) => product * values.length, 1);
  const limit = Math.max(seeds.count, Math.min(maxSeeds, Math.floor(1_000_000 / points)));
  const { title, unit } = experiment.measures[precision.measure]!;
  const wanted = `“${title}” to ± ${precision.margin} ${precision.isRelative ? "%" : unit}`.trimEnd();
  let count = Math.min(limit, Math.max(minSeeds, seeds.count));
  let computed = 0;
  let earlier: readonly RunResult[] = [];
  for (;;) {
    const plan = planSweep(experiment, { set: parameters, seeds: count, firstSeed: seeds.first });
    const round = await run({ ...task, plan, earlier });
    const { sweep, total } = round;
    computed += round.computed;
    const result = { ...round, computed, known: total - sweep.missing - computed };
    if (round.wasInterrupted) return result;
    const needed = seedsNeeded(sweep, precision, comparisonsOf(sweep));
    const done = `${count.toLocaleString("en")} seeds at each point`;
    if (needed <= count) return { ...result, note: `Precise enough: ${wanted}, with ${done}.` };
    if (count === limit) {
      const more = Number.isFinite(needed) ? `; it would take about ${needed.toLocaleString("en")}` : "";
      return { ...result, note: `Not precise enough: ${wanted}, after ${done}${more}.` };
    }
    earlier = sweep.runs;
    // An estimate from few runs may be far off, so grow by at most a factor of ten.
    count = Math.min(needed, 10 * count, limit);
  }
}
