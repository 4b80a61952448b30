import { isRecord } from "../../text/index.ts";
import {
  validatePlot,
  SweepError,
  type Experiment,
  type Grid,
  type Measured,
  type Measures,
  type Point,
  type Value,
} from "./experiment.ts";

/** Overrides an experiment's parameter values and seeds, or selects one shard of its runs. */
export interface SweepOptions<P extends Point = Point> {
  /** Other values for some of the parameters. */
  readonly set?: { readonly [K in keyof P]?: readonly P[K][] };
  /** The number of seeds at each point. */
  readonly seeds?: number;
  /** Default: 1. */
  readonly firstSeed?: number;
  readonly shard?: Shard;
}

/** One of `count` parts into which a sweep is split to run on several machines. `index` starts at 0. */
export interface Shard {
  readonly index: number;
  readonly count: number;
}

/** The seeds `first`, `first` + 1, …, the same at every point. */
export interface Seeds {
  readonly first: number;
  readonly count: number;
}

/** The runs of a sweep or a shard, in order. */
export interface Plan<P extends Point = Point, M extends Measures = Measures> {
  readonly experiment: Experiment<P, M>;
  readonly parameters: Grid<P>;
  readonly seeds: Seeds;
  readonly shard: Shard | null;
  readonly runs: readonly PlannedRun<P>[];
}

/** The parameters and the seed, which together determine one run of a sweep. */
export interface PlannedRun<P extends Point = Point> {
  readonly parameters: P;
  readonly seed: number;
}

/**
 * Validates an experiment and its options, and lists the runs to execute.
 *
 * @throws SweepError if either is invalid.
 */
export function planSweep<P extends Point, M extends Measures>(
  experiment: Experiment<P, M>,
  options: SweepOptions<P> = {},
): Plan<P, M> {
  validateExperiment(experiment);
  const { shard = null, set = {} } = options;
  const seeds = { first: options.firstSeed ?? 1, count: options.seeds ?? experiment.seeds };
  const parameters: Grid<P> = { ...experiment.parameters, ...set };
  validateOptions(experiment, { parameters, seeds, shard });
  for (const point of pointsOf(parameters)) requireAccepted(experiment, point);
  const runs = runsOf(parameters, seeds, shard);
  return { experiment, parameters, seeds, shard, runs };
}

/** Lists runs ordered by point and then by seed. Runs are assigned to shards round-robin. */
export function runsOf<P extends Point>(
  parameters: Grid<P>,
  { first, count }: Seeds,
  shard: Shard | null,
): readonly PlannedRun<P>[] {
  const all = pointsOf(parameters).flatMap((parameters) =>
    Array.from({ length: count }, (_, index) => ({ parameters, seed: first + index })),
  );
  return shard === null ? all : all.filter((_, index) => index % shard.count === shard.index);
}

/** Every combination of parameter values; the last parameter changes fastest. */
export function pointsOf<P extends Point>(parameters: Grid<P>): readonly P[] {
  return Object.entries<readonly Value[]>(parameters).reduce<readonly Point[]>(
    (points, [name, values]) =>
      points.flatMap((point) => values.map((value) => ({ ...point, [name]: value }))),
    [{}],
  ) as readonly P[];
}

/** Identifies a run within its sweep. */
export function keyOf({ parameters, seed }: PlannedRun): string {
  const named = Object.entries(parameters).sort(([left], [right]) => (left < right ? -1 : 1));
  return JSON.stringify([named, seed]);
}

function requireAccepted<P extends Point>(experiment: Experiment<P>, point: P): void {
  const problem = experiment.refuses?.(point) ?? null;
  if (problem !== null) throw new SweepError(`Invalid parameters for ${experiment.name}: ${problem}`);
}

/** @throws SweepError for the first option that is invalid or does not fit the experiment. */
function validateOptions(
  experiment: Experiment,
  { parameters, seeds, shard }: Pick<Plan, "parameters" | "seeds" | "shard">,
): void {
  requireKnown(experiment, parameters);
  validateGrid({ parameters, seeds, shard });
}

/** Validates a grid before its runs are enumerated. @throws SweepError if it is invalid or too large. */
export function validateGrid({
  parameters,
  seeds,
  shard,
}: Pick<Plan, "parameters" | "seeds" | "shard">): void {
  requireSeeds(seeds);
  if (shard !== null) requireShard(shard);
  for (const [name, values] of Object.entries(parameters)) requireDistinctValues(name, values);
  requireFeasible(parameters, seeds);
}

function requireSeeds({ first, count }: Seeds): void {
  if (!Number.isSafeInteger(count) || count < 1) {
    throw new SweepError(`A sweep needs at least 1 seed for each point; got ${count}.`);
  }
  // Seeds are truncated to 32 bits (core/random.ts), so a larger seed would repeat the run of a smaller one.
  if (!Number.isInteger(first) || first < 0 || first + count > 2 ** 32) {
    throw new SweepError(
      `Seeds must be integers from 0 to ${2 ** 32 - 1}; got ${first} to ${first + count - 1}.`,
    );
  }
}

/** The maximum number of runs in a sweep. More results would not fit into the memory of one process. */
const maxRuns = 1_000_000;

function requireFeasible(parameters: Grid<Point>, { count }: Seeds): void {
  const runs = Object.values(parameters).reduce((product, values) => product * values.length, count);
  if (runs <= maxRuns) return;
  throw new SweepError(
    `This sweep has ${runs.toLocaleString("en")} runs, but the limit is ${maxRuns.toLocaleString("en")}. ` +
      "Use fewer values or seeds, or split the seeds across several sweeps.",
  );
}

function requireShard({ index, count }: Shard): void {
  if (Number.isInteger(count) && count >= 1 && Number.isInteger(index) && index >= 0 && index < count) return;
  throw new SweepError(
    `There is no shard ${index}/${count}: shards are numbered from 0, so four shards are 0/4 to 3/4.`,
  );
}

function requireKnown({ name, parameters }: Experiment, set: Grid<Point>): void {
  const unknownName = Object.keys(set).find((key) => !Object.hasOwn(parameters, key));
  if (unknownName === undefined) return;
  const known = Object.keys(parameters).join(", ");
  throw new SweepError(
    `${name} has no parameter ${unknownName}; ${known === "" ? "it has none" : `it has ${known}`}.`,
  );
}

function requireDistinctValues(name: string, values: readonly Value[]): void {
  if (values.length === 0) throw new SweepError(`The parameter ${name} needs at least one value.`);
  const nonFinite = values.find((value) => typeof value === "number" && !Number.isFinite(value));
  if (nonFinite !== undefined)
    throw new SweepError(`The parameter ${name} cannot be ${nonFinite}; give a finite number.`);
  const duplicate = firstRepeated(values);
  if (duplicate !== undefined)
    throw new SweepError(`The parameter ${name} lists the value ${duplicate} twice. Remove the duplicate.`);
}

function firstRepeated<T>(values: readonly T[]): T | undefined {
  const seen = new Set<T>();
  return values.find((value) => seen.size === seen.add(value).size);
}

/** Column names in the results, which no parameter or measure may use. */
const reserved = ["seed", "error"];

/**
 * Checks a definition at run time.
 *
 * @throws SweepError for the first problem.
 */
export function validateExperiment(candidate: unknown): Experiment {
  if (!isRecord(candidate))
    throw new SweepError("An experiment must be an object with `name`, `parameters` and `run`.");
  const { name, question, parameters, measures, seeds, plot, run } = candidate;
  if (typeof name !== "string" || !/^[a-z0-9]+(-[a-z0-9]+)*$/.test(name)) {
    throw new SweepError(
      `An experiment needs a name made of lowercase letters, digits and hyphens, such as leader-crash; got ${JSON.stringify(name)}.`,
    );
  }
  if (typeof question !== "string")
    throw new SweepError(`${name} needs a \`question\`, a sentence that says what it investigates.`);
  if (typeof run !== "function") throw new SweepError(`${name} needs a \`run\` function.`);
  if (!Number.isSafeInteger(seeds) || Number(seeds) < 1) {
    throw new SweepError(`${name} needs \`seeds\`, an integer of at least 1; got ${JSON.stringify(seeds)}.`);
  }
  if (!isRecord(parameters))
    throw new SweepError(`${name} needs \`parameters\`, with a list of values for each parameter.`);
  if (!isRecord(measures) || Object.keys(measures).length === 0) {
    throw new SweepError(`${name} needs \`measures\`, with a title and a unit for at least one measure.`);
  }
  for (const [parameter, values] of Object.entries(parameters)) requireValues(name, parameter, values);
  for (const [measure, { title, unit }] of Object.entries(measures as Experiment["measures"])) {
    if (typeof title === "string" && typeof unit === "string") continue;
    throw new SweepError(`The measure ${measure} of ${name} needs a \`title\` and a \`unit\`, both strings.`);
  }
  requireDistinctNames(name, [...reserved, ...Object.keys(parameters), ...Object.keys(measures)]);
  if (plot !== undefined) validatePlot(name, plot, { parameters, measures });
  return candidate as unknown as Experiment;
}

function requireValues(experiment: string, parameter: string, values: unknown): void {
  const kinds = Array.isArray(values) ? new Set(values.map((value) => typeof value)) : new Set();
  const [kind] = kinds;
  if (kinds.size === 1 && (kind === "number" || kind === "string" || kind === "boolean")) return;
  throw new SweepError(
    `The parameter ${parameter} of ${experiment} must be a list of numbers, of strings or of booleans.`,
  );
}

function requireDistinctNames(experiment: string, names: readonly string[]): void {
  const duplicate = firstRepeated(names);
  if (duplicate === undefined) return;
  throw new SweepError(
    reserved.includes(duplicate)
      ? `${experiment} cannot have a parameter or measure called ${JSON.stringify(duplicate)}, which is a reserved column name.`
      : `${experiment} has both a parameter and a measure called ${JSON.stringify(duplicate)}; rename one.`,
  );
}

/** A run with its outcome. */
export type RunResult<P extends Point = Point, M extends Measures = Measures> = PlannedRun<P> & Outcome<M>;

/** The measurements of a run, or the reason why it has none. */
export type Outcome<M extends Measures = Measures> =
  | { readonly measures: Measured<M> }
  /** A one-line message if the run threw an exception or returned invalid measurements. */
  | { readonly error: string };

/** Whether data from a file has the form of a run's measures. */
export const isMeasured = (data: unknown): data is Measured<Measures> =>
  isRecord(data) && Object.values(data).every((value) => value === null || Number.isFinite(value));

/** Executes one run. An exception becomes its outcome, so that the other runs continue. */
export function measureRun<P extends Point, M extends Measures>(
  experiment: Experiment<P, M>,
  { parameters, seed }: PlannedRun<P>,
): Outcome<M> {
  try {
    return validateMeasurements(experiment.measures, experiment.run({ ...parameters }, seed));
  } catch (error) {
    return {
      error: error instanceof Error ? `${error.name}: ${error.message}` : `The run threw ${String(error)}`,
    };
  }
}

function validateMeasurements<M extends Measures>(measures: M, measured: Measured<M>): Outcome<M> {
  const numbers: Record<string, number | null> = {};
  for (const name of Object.keys(measures)) {
    const value: unknown = (measured as Partial<Measured<M>> | undefined)?.[name];
    if (value !== null && !Number.isFinite(value)) {
      return {
        error: `The run measured ${name} as ${formatValue(value)}, which is neither a finite number nor null.`,
      };
    }
    if (measures[name]!.isYesOrNo === true && value !== null && value !== 0 && value !== 100) {
      return {
        error: `The run measured ${name} as ${formatValue(value)}, but it must be 100 (yes) or 0 (no).`,
      };
    }
    // Adding 0 turns -0 into 0. JSON has no -0, and a fresh result must equal the same result read back from a file.
    numbers[name] = value === null ? null : Number(value) + 0;
  }
  return { measures: numbers as Measured<M> };
}

const formatValue = (value: unknown): string =>
  typeof value === "number" ? String(value) : (JSON.stringify(value) ?? typeof value);
