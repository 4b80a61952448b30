import type { NodeId, ProtocolTypes } from "../../protocols/core/index.ts";
import { simulate, type Run, type Setup, type Trace, type TraceEvent } from "../../engine/sim/index.ts";

/** A named, repeatable run: options in, a trace and a summary out. */
export interface Scenario<Options extends SeededOptions, V extends ProtocolTypes, Summary> {
  /** The name on the command line, such as `bmc-meeting`. */
  readonly name: string;
  /** The title of its figures. */
  readonly title: string;
  readonly defaults: Options;
  /** @param options - Overrides of `defaults`. */
  run(options?: Partial<Options>): Story<V, Summary>;
}

export interface SeededOptions {
  readonly seed: number;
}

/** The result of a scenario. */
export interface Story<V extends ProtocolTypes, Summary> {
  readonly title: string;
  readonly trace: Trace<V>;
  readonly summary: Summary;
  /** The group of each node; figures can draw a group as one lane. */
  readonly groupOf: (node: NodeId) => string;
  readonly run: Run<V>;
}

/** A declarative scenario: the simulator's setup without a seed, and a function that summarises the run. */
interface ScenarioSetup<V extends ProtocolTypes, Summary> extends Omit<Setup<V>, "seed">, Labels {
  readonly summary: (run: Run<V>) => Summary;
}

/** Returned instead of a setup by a scenario that runs the simulator itself, for example to search for a seed. */
interface CompletedRun<V extends ProtocolTypes, Summary> extends Labels {
  readonly run: Run<V>;
  readonly summary: Summary;
}

/** Optional labels for figures. By default the title is the scenario's, and each node is in a group by itself. */
type Labels = Partial<Pick<Story<ProtocolTypes, unknown>, "title" | "groupOf">>;

interface ScenarioData<Options extends SeededOptions, V extends ProtocolTypes, Summary> extends Omit<
  Scenario<Options, V, Summary>,
  "run"
> {
  /** Returns a setup to simulate, or a completed run. `options` holds the defaults merged with the caller's overrides. */
  readonly story: (options: Options) => ScenarioSetup<V, Summary> | CompletedRun<V, Summary>;
}

/**
 * Defines a scenario. Its types are inferred from the variable's annotation: `const name: Scenario<Options,
 * V, Summary> = scenario(…)`.
 */
export function scenario<Options extends SeededOptions, V extends ProtocolTypes, Summary>({
  story,
  ...metadata
}: NoInfer<ScenarioData<Options, V, Summary>>): Scenario<Options, V, Summary> {
  return {
    ...metadata,
    run(overrides = {}) {
      const options = { ...metadata.defaults, ...overrides };
      const described = story(options);
      const { title = metadata.title, groupOf } = described;
      const { run, summary } = "run" in described ? described : play(described, options.seed);
      const { trace } = run;
      return { title, trace, summary, groupOf: groupOf ?? ((node) => trace.names[node]!), run };
    },
  };
}

function play<V extends ProtocolTypes, Summary>(
  { title: _title, groupOf: _groupOf, summary, ...setup }: ScenarioSetup<V, Summary>,
  seed: number,
): CompletedRun<V, Summary> {
  const run = simulate({ ...setup, seed });
  return { run, summary: summary(run) };
}

/** How many messages of each kind were sent, and how many were lost in total. */
export interface MessageCounts {
  readonly sent: Readonly<Record<string, number>>;
  readonly dropped: number;
}

/** Counts the messages of each kind that were sent in a trace, and how many were dropped in all. */
export function countMessages<V extends ProtocolTypes & { readonly message: { readonly kind: string } }>(
  trace: Trace<V>,
): MessageCounts {
  const sent = Object.fromEntries(tally(sentIn(trace).map(({ message }) => message.kind)));
  return { sent, dropped: trace.events.filter(({ kind }) => kind === "drop").length };
}

export function requireIntegerInRange(name: string, value: number, min: number, max: number): void {
  if (Number.isInteger(value) && value >= min && value <= max) return;
  throw new RangeError(`${name} must be a whole number from ${min} to ${max}; got ${value}.`);
}

/** The integers from 0 to `count - 1`. */
export const numbersBelow = (count: number): readonly number[] =>
  Array.from({ length: count }, (_, index) => index);

export const seedsUpTo = (count: number): readonly number[] => numbersBelow(count).map((index) => index + 1);

/**
 * Finds the first seed, from `first` upwards, for which `fits` returns true.
 * @param wanted - Describes the run that is wanted, for the error message.
 * @throws RangeError if none of the `tries` seeds fits.
 */
export function firstSeed(
  first: number,
  tries: number,
  wanted: string,
  fits: (seed: number) => boolean,
): number {
  for (let seed = first; seed < first + tries; seed++) if (fits(seed)) return seed;
  throw new RangeError(`None of the ${tries} seeds starting at ${first} gives a run with ${wanted}.`);
}

export const sumOf = <T>(items: readonly T[], valueOf: (item: T) => number): number =>
  items.reduce((sum, item) => sum + valueOf(item), 0);

/** Counts the occurrences of each string, in order of first appearance. */
export const tally = (strings: readonly string[]): readonly (readonly [string, number])[] =>
  [...Map.groupBy(strings, (text) => text)].map(([text, all]) => [text, all.length]);

type SendEvent<V extends ProtocolTypes> = TraceEvent<V> & { readonly kind: "send" };

/** The send events of a trace. */
export const sentIn = <V extends ProtocolTypes>({ events }: Pick<Trace<V>, "events">): SendEvent<V>[] =>
  events.filter((event): event is SendEvent<V> => event.kind === "send");
