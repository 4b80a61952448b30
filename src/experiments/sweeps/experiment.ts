/** The value of a parameter. */
export type Value = string | number | boolean;

/** A point of the parameter grid, with one value for each parameter. */
export type Point = Readonly<Record<string, Value>>;

/** A quantity that each run of an experiment measures. */
export interface Measure {
  /** The label of an axis, without its unit: "time to decide". */
  readonly title: string;
  /** The unit of one number: "ms", "messages". */
  readonly unit: string;
  /** Each run measures yes (100) or no (0), so that the mean is a percentage of runs. */
  readonly isYesOrNo?: true;
}

/** The quantities that an experiment measures, by name, each with a title and a unit. */
export type Measures = Readonly<Record<string, Measure>>;

/** What one run measured; null for something that did not happen, such as a decision. */
export type Measured<M extends Measures> = { readonly [K in keyof M]: number | null };

/** The values to try for each parameter. */
export type Grid<P extends Point> = { readonly [K in keyof P]: readonly P[K][] };

/**
 * A simulation to be repeated with many seeds at every point of a parameter grid, and the quantities that it
 * measures.
 */
export interface Experiment<P extends Point = Point, M extends Measures = Measures> {
  /** The name on the command line, such as "leader-crash". */
  readonly name: string;
  /** The question that the experiment answers, in one sentence. */
  readonly question: string;
  readonly parameters: Grid<P>;
  readonly measures: M;
  /** The default number of seeds at each point. */
  readonly seeds: number;
  /** The default plot. If it is omitted, the first measures are plotted against the first parameter that varies. */
  readonly plot?: Plot<keyof P & string, keyof M & string>;
  /** Validates a point. Returns an error message that names the offending parameter, or null if the point is valid. */
  refuses?(parameters: P): string | null;
  /**
   * One run. It must depend on its arguments only, so that its result can be computed anywhere and cached.
   */
  run(parameters: P, seed: number): Measured<M>;
}

/**
 * Defines an experiment. It returns its argument with inferred types: a numeric parameter may later take any number,
 * and a string parameter only one of the listed values.
 *
 * @example
 * const latency = experiment({
 *   name: "latency",
 *   question: "How does the time to decide depend on the number of nodes?",
 *   parameters: { size: [3, 5, 7] },
 *   measures: { time: { title: "time to decide", unit: "ms" } },
 *   seeds: 20,
 *   run({ size }, seed) {
 *     const protocol = singleDecree<string>({ quorums: majority(nodes(size)) });
 *     const { trace } = simulate({ protocol, nodes: size, seed, schedule: [propose(0, "A")] });
 *     return { time: decidedAt(trace) ?? null };
 *   },
 * });
 * show(figureOf(runSweep(latency)));
 */
export function experiment<const P extends Point, const M extends Measures>(
  definition: Omit<Experiment<Widened<P>, M>, "parameters" | "plot"> & {
    readonly parameters: Grid<P>;
    readonly plot?: Plot<keyof NoInfer<P> & string, keyof NoInfer<M> & string>;
  },
): Experiment<Widened<P>, M> {
  return definition as unknown as Experiment<Widened<P>, M>;
}

/**
 * Turns `{ nodes: 3 | 5; strategy: "capped" | "leader" }` into `{ nodes: number; strategy: "capped" |
 * "leader" }`.
 */
export type Widened<P extends Point> = {
  readonly [K in keyof P]: P[K] extends number ? number : P[K] extends boolean ? boolean : P[K];
};

/**
 * Invalid options or an invalid file; the message is a sentence that says what is wrong and how to correct
 * it.
 */
export class SweepError extends Error {
  override readonly name = "SweepError";
}

/**
 * How to draw a sweep, as plain data, so that any reader of a result can draw it. Each value of the other
 * parameters gets a line or bar of its own.
 *
 * @typeParam P - The names of parameters.
 * @typeParam M - The names of measures.
 */
export type Plot<P extends string = string, M extends string = string> = Against<P, M> | Spread<P, M>;

/** Measures against a parameter, as points or bars with 95 % confidence intervals. */
export interface Against<P extends string = string, M extends string = string> extends Titled<P> {
  /** Lines require a numeric parameter, whereas bars work with any. */
  readonly kind: "lines" | "bars";
  readonly x: P;
  /** The measures to plot, each in its own panel, from top to bottom. */
  readonly y: readonly M[];
  /** The statistic of the runs at a point. Default: "mean". */
  readonly estimate?: "mean" | "median" | "p95" | "p99";
  /** Default: "linear". */
  readonly xScale?: "linear" | "log";
  readonly yScale?: "linear" | "log";
  /** Theoretical curves to compare with the measurements. */
  readonly laws?: readonly PowerLaw<M>[];
}

/** `factor` times the parameter to the given power. Drawn dashed; for lines only. */
export interface PowerLaw<M extends string = string> {
  readonly title: string;
  readonly measure: M;
  readonly power: number;
  readonly factor: number;
}

/** The cumulative distribution of a measure, with a curve for each value of a parameter. */
export interface Spread<P extends string = string, M extends string = string> extends Titled<P> {
  readonly kind: "distribution";
  readonly measure: M;
  readonly by: P;
  readonly xScale?: "linear" | "log";
}

/** The labels that every kind of plot has. */
interface Titled<P extends string> {
  readonly title: string;
  /** Labels and units of parameters; by default their names in the code. */
  readonly words?: { readonly [K in P]?: ParameterWords };
}

/** The label and unit of a parameter in a figure. */
export interface ParameterWords {
  readonly title: string;
  readonly unit?: string;
}

/**
 * Checks a plot at run time.
 *
 * @throws SweepError if its kind is unknown, or if it names a parameter or measure that the experiment does
 *   not have.
 */
export function validatePlot(
  name: string,
  plot: unknown,
  available: { readonly parameters: object; readonly measures: object },
): void {
  const { kind, title, x, y, by, measure, words, laws } = (plot ?? {}) as Readonly<Record<string, unknown>>;
  if (kind !== "lines" && kind !== "bars" && kind !== "distribution") {
    throw new SweepError(`The plot of ${name} needs a \`kind\`: lines, bars or distribution.`);
  }
  if (typeof title !== "string") throw new SweepError(`The plot of ${name} needs a \`title\`.`);
  const [parameter, measures] = kind === "distribution" ? [by, [measure]] : [x, y];
  if (!Array.isArray(measures) || measures.length === 0) {
    throw new SweepError(`The plot of ${name} needs \`y\`, a list of measures.`);
  }
  for (const known of [parameter, ...Object.keys(words ?? {})])
    requireKnown(name, "parameter", known, available.parameters);
  const drawn = Array.isArray(laws)
    ? [...measures, ...laws.map((law) => (law as PowerLaw).measure)]
    : measures;
  for (const known of drawn) requireKnown(name, "measure", known, available.measures);
}

function requireKnown(name: string, what: "parameter" | "measure", key: unknown, available: object): void {
  if (typeof key === "string" && Object.hasOwn(available, key)) return;
  const all = Object.keys(available).join(", ") || "none";
  throw new SweepError(
    `The plot of ${name} refers to the unknown ${what} ${JSON.stringify(key)}. Available: ${all}.`,
  );
}
