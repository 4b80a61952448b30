import type { Experiment, Grid, Measures, Plot, Point } from "./experiment.ts";
import {
  keyOf,
  measureRun,
  planSweep,
  runsOf,
  type Plan,
  type RunResult,
  type Seeds,
  type Shard,
  type SweepOptions,
} from "./plan.ts";
import { summarise, type PointSummary } from "../statistics/summary.ts";

/**
 * The results of an experiment or of one shard: every run, and summary statistics for each point. It contains no
 * timestamps or host names, so it is identical on every machine and with any number of threads.
 */
export interface Sweep<P extends Point = Point, M extends Measures = Measures> extends Heading<P, M> {
  /** Null for a whole sweep. */
  readonly shard: Shard | null;
  /** Runs that were not done because the sweep was stopped; 0 in a complete one. */
  readonly missing: number;
  /** By point, then by seed. */
  readonly runs: readonly RunResult<P, M>[];
  /** One for each point. */
  readonly summary: readonly PointSummary<P, M>[];
}

/** The metadata that identifies a sweep and is the same in all of its shards. */
export interface Heading<P extends Point = Point, M extends Measures = Measures> {
  readonly experiment: string;
  readonly question: string;
  readonly parameters: Grid<P>;
  readonly measures: M;
  readonly seeds: Seeds;
  /** The default plot; null if the experiment has none. */
  readonly plot: Plot<keyof P & string, keyof M & string> | null;
  /** The version of the code; null if it was not computed. */
  readonly code: Code | null;
}

/** Identifies the code that produced a sweep. */
export interface Code {
  /** The version of this package. */
  readonly paxoslab: string;
  /** The SHA-256 hash of the experiment's module and all that it imports. */
  readonly sha256: string;
}

/** Builds a sweep from a plan and its results, which may be in any order. */
export function sweepOf<P extends Point, M extends Measures>(
  { experiment: { name, question, measures, plot }, parameters, seeds, shard }: Plan<P, M>,
  results: readonly RunResult<P, M>[],
  code: Code | null = null,
): Sweep<P, M> {
  const heading = { experiment: name, question, parameters, measures, seeds, plot: plot ?? null, code };
  return assemble(heading, shard, results);
}

export function assemble<P extends Point, M extends Measures>(
  heading: Heading<P, M>,
  shard: Shard | null,
  results: readonly RunResult<P, M>[],
): Sweep<P, M> {
  const byKey = new Map(results.map((result) => [keyOf(result), result]));
  // Take each run's parameters from the grid, because another program may have reordered their keys in the file.
  const runs = runsOf(heading.parameters, heading.seeds, null).flatMap((run) => {
    const result = byKey.get(keyOf(run));
    return result === undefined ? [] : [{ ...result, parameters: run.parameters }];
  });
  if (runs.length !== results.length)
    throw new Error("A result is a duplicate, or does not belong to any run of the sweep.");
  return {
    ...heading,
    shard,
    missing: runsOf(heading.parameters, heading.seeds, shard).length - runs.length,
    runs,
    summary: summarise(heading, runs),
  };
}

export interface SweepProgress {
  readonly done: number;
  readonly total: number;
}

/**
 * Runs an experiment sequentially in the current thread, which suits notebooks and small sweeps. `paxoslab experiment` runs large
 * ones in parallel. A run that fails is recorded with its error.
 * @throws SweepError if the options do not fit the experiment.
 */
export function runSweep<P extends Point, M extends Measures>(
  experiment: Experiment<P, M>,
  options: SweepOptions<P> = {},
): Sweep<P, M> {
  const steps = sweepStepwise(experiment, options);
  for (;;) {
    const step = steps.next();
    if (step.done === true) return step.value;
  }
}

/** As `runSweep`, but yields after every run, so that the caller can show progress or stop. */
export function* sweepStepwise<P extends Point, M extends Measures>(
  experiment: Experiment<P, M>,
  options: SweepOptions<P> = {},
): Generator<SweepProgress, Sweep<P, M>> {
  const plan = planSweep(experiment, options);
  const results: RunResult<P, M>[] = [];
  for (const run of plan.runs) {
    results.push({ ...run, ...measureRun(experiment, run) });
    yield { done: results.length, total: plan.runs.length };
  }
  return sweepOf(plan, results);
}

/**
 * Returns the mean of a measure at the first point that matches `where`, as in `meanOf(sweep, { protocol: "PBFT", f:
 * 1 }, "delays")`.
 *
 * @throws RangeError if no point matches, or nothing was measured there.
 */
export function meanOf<P extends Point, M extends Measures>(
  { summary }: Pick<Sweep<P, M>, "summary">,
  where: Partial<P>,
  measure: keyof M & string,
): number {
  const wanted = Object.entries(where);
  const point = summary.find(({ parameters }) => wanted.every(([name, value]) => parameters[name] === value));
  const mean = point?.measures[measure].mean?.value;
  if (mean !== undefined) return mean;
  throw new RangeError(`There is no mean of ${measure} at ${JSON.stringify(where)}.`);
}
