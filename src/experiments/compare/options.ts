import * as v from "valibot";
import { requireKeys } from "../../engine/check/index.ts";
import { formatValue } from "../../protocols/core/index.ts";
import { formatList } from "../../text/index.ts";

/**
 * What goes wrong as the clients send their commands. The leader is whichever node leads at that moment. A liar runs as two
 * correct copies of itself, each of which talks to half of the other nodes.
 */
export type Fault = "none" | "follower crashes" | "leader crashes" | "leader lies";

/** The conditions that all protocols share. Times are in milliseconds. */
export interface Conditions {
  /** The number of replicas. Default: 5. */
  readonly nodes: number;
  /** How many clients send a command at once. A run's wait is that of the slowest. Default: 1. */
  readonly clients: number;
  /** The mean delay of a message in ms, which varies by a quarter either way. Default: 10. */
  readonly delay: number;
  /** The share of messages that are lost, such as 0.1. Default: 0. */
  readonly loss: number;
  /** The time of one write to disk in ms. Default: 0. */
  readonly disk: number;
  /** Default: "none". */
  readonly fault: Fault;
  /** How long nodes wait for a silent leader, in ms. Default: 200, or 20 times the longest delay and write if that is more. */
  readonly timeout: number;
}

/**
 * What {@link compare} measures: the median `wait` of a client, its percentiles `p95` and `p99`, and the median numbers of
 * `messages` and `writes` for a command.
 */
export type Quantity = "wait" | "p95" | "p99" | "messages" | "writes";

/** The options of {@link compare}. One of the conditions may be a list, which becomes the x axis. */
export type CompareOptions = {
  readonly [Name in keyof Conditions]?: Conditions[Name] | readonly Conditions[Name][];
} & {
  /** What the chart shows. Default: "wait". */
  readonly plot?: Quantity | readonly Quantity[];
  /** The number of runs of each protocol at each point. Default: 50, or 100 to plot p95, or 400 to plot p99. */
  readonly runs?: number;
  /** The seed of the first run. Default: 1. */
  readonly seed?: number;
  /** Cancels the comparison. */
  readonly signal?: AbortSignal;
};

/** Valid options, with their defaults. */
export interface Request {
  readonly x: keyof Conditions;
  /** The conditions at each value of `x`. */
  readonly points: readonly Conditions[];
  readonly hasTimeout: boolean;
  readonly plot: readonly Quantity[];
  readonly runs: number;
  readonly seed: number;
}

/** A percentile of fewer runs would rest on a handful of them. */
export const minRuns: Readonly<Record<Quantity, number>> = {
  wait: 1,
  p95: 100,
  p99: 400,
  messages: 1,
  writes: 1,
};

const faults: readonly Fault[] = ["none", "follower crashes", "leader crashes", "leader lies"];

const between = (min: number, max: number) => v.pipe(v.number(), v.minValue(min), v.maxValue(max));
const whole = (min: number, max: number) => v.pipe(between(min, max), v.integer());

const rules = () =>
  ({
    nodes: [whole(3, 1_000), "a whole number from 3 to 1,000"],
    clients: [whole(1, 1_000), "a whole number from 1 to 1,000"],
    delay: [between(0.01, 999), "a number of milliseconds from 0.01 to 999"],
    loss: [between(0, 0.99), "a share from 0 to 0.99, such as 0.1 for 10%"],
    disk: [between(0, 999), "a number of milliseconds from 0 to 999"],
    timeout: [between(1, 49_999), "a number of milliseconds from 1 to 49,999"],
    runs: [whole(1, 100_000), "a whole number from 1 to 100,000"],
    seed: [whole(0, 2 ** 31), "a whole number that is not negative"],
  }) as const;

/** @throws RangeError for the first option that is unknown or invalid. */
export function requestOf(options: CompareOptions): Request {
  if (typeof options !== "object" || options === null || Array.isArray(options))
    throw new TypeError(
      'compare takes a list of protocols and an object of options, as in compare(["Raft", "PBFT"], { loss: 0.1 }).',
    );
  const numbers = rules();
  requireKeys("option", options, [...Object.keys(numbers), "fault", "plot", "signal"]);
  const { plot: plotted = "wait", runs: givenRuns, seed = 1, signal: _, ...rest } = options;
  const given = Object.fromEntries(
    Object.entries(rest).filter(([, value]) => value !== undefined),
  ) as typeof rest;
  const lists = Object.entries({ ...given, runs: givenRuns, seed }).filter(([, value]) =>
    Array.isArray(value),
  );
  for (const [name, values] of [...lists, ["plot", [plotted].flat()] as const])
    requireList(name, values as readonly unknown[]);
  if (lists.length > 1)
    throw new RangeError(
      `Only one option can be a list, but ${formatList(lists.map(([name]) => name))} are. Call compare once for each value of the other.`,
    );
  for (const [name, [schema, wanted]] of Object.entries(numbers))
    for (const value of [options[name as keyof typeof numbers]].flat())
      if (value !== undefined && !v.is(schema, value))
        throw new RangeError(`${name} must be ${wanted}; got ${formatValue(value)}.`);
  const plot = [plotted].flat();
  for (const fault of "fault" in given ? [given.fault].flat() : []) requireOneOf("fault", fault, faults);
  for (const quantity of plot) requireOneOf("quantity", quantity, Object.keys(minRuns));
  const needed = Math.max(...plot.map((quantity) => minRuns[quantity]));
  const runs = givenRuns ?? Math.max(50, needed);
  if (runs < needed) throw new RangeError(`That percentile needs at least ${needed} runs; got ${runs}.`);

  // One timeout for all points, so that only x differs between them.
  const slowest = Math.max(...[given.delay ?? 10].flat()) + Math.max(...[given.disk ?? 0].flat());
  const all = {
    nodes: 5,
    clients: 1,
    delay: 10,
    loss: 0,
    disk: 0,
    fault: "none",
    timeout: Math.max(200, 20 * slowest),
    ...given,
  };
  const x = (lists[0]?.[0] ?? "fault") as keyof Conditions;
  const points = [all[x]].flat().map((value) => ({ ...all, [x]: value }) as Conditions);
  return { x, points, hasTimeout: "timeout" in given, plot, runs, seed };
}

function requireList(name: string, values: readonly unknown[]): void {
  if (name === "runs" || name === "seed") throw new RangeError(`${name} must be one number, and not a list.`);
  if (values.length === 0 || new Set(values).size < values.length)
    throw new RangeError(
      `The list in ${name} needs at least one value, and no value twice; got ${formatValue(values)}.`,
    );
}

/** @throws RangeError that lists the known values. */
export function requireOneOf(noun: string, value: unknown, known: readonly string[]): void {
  if (typeof value === "string" && known.includes(value)) return;
  throw new RangeError(
    `There is no ${noun} ${formatValue(value)}. Choose from ${formatList(known.map((one) => `"${one}"`))}.`,
  );
}
