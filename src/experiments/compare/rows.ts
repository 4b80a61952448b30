import { threeDigits } from "../charts/index.ts";
import type { Estimate, PointSummary } from "../sweeps/index.ts";
import { minRuns, type Conditions, type Quantity } from "./options.ts";

/**
 * The results of one protocol under one set of conditions, to at least three significant digits. A run without an answer counts as
 * infinitely slow, so a wait may be Infinity. Every quantity is null if a run was unsafe.
 */
export interface Row extends Conditions {
  readonly protocol: string;
  /** The median time from a client's command to its answer, in ms. */
  readonly wait: number | null;
  /** The 95th percentile of that time. It needs 100 runs, and is null with fewer. */
  readonly p95: number | null;
  /** The 99th percentile, which needs 400 runs. */
  readonly p99: number | null;
  /** The median number for a command, with the client's messages but without periodic heartbeats. Null if most runs had no answer. */
  readonly messages: number | null;
  /** The median number of writes to disk for a command, on all nodes together. */
  readonly writes: number | null;
  readonly runs: number;
  /** The number of runs in which a client had no answer. */
  readonly unanswered: number;
  /** The number of runs that violated safety. */
  readonly unsafe: number;
}

/** A row with the confidence intervals of its quantities. */
export interface Result {
  readonly row: Row;
  readonly estimates: Readonly<Record<Quantity, Estimate | null>>;
}

/** The wait of a run without an answer. A sweep holds only finite numbers, and leaves null out of its statistics. */
export const never = 1e15;

/** A quantile that lies between a real wait and {@link never} is still far above this. */
const orInfinity = (value: number): number => (value > 1e8 ? Infinity : value);

export function resultOf(protocol: string, conditions: Conditions, { runs, measures }: PointSummary): Result {
  const count = (name: string): number => Math.round((runs * measures[name]!.mean!.value) / 100);
  const [unanswered, unsafe] = [count("unanswered"), count("unsafe")];
  const { median, p95, p99 } = measures["wait"]!;
  const costOf = (name: string): Estimate | null => (2 * unanswered < runs ? measures[name]!.median : null);
  const all = { wait: median, p95, p99, messages: costOf("messages"), writes: costOf("writes") };
  const each = <T>(convert: (estimate: Estimate) => T) =>
    Object.fromEntries(
      Object.entries(all).map(([name, estimate]) => [
        name,
        estimate === null || unsafe > 0 || runs < minRuns[name as Quantity] ? null : convert(estimate),
      ]),
    ) as Record<Quantity, T | null>;
  return {
    row: {
      protocol,
      ...conditions,
      ...each(({ value }) => threeDigits(orInfinity(value))),
      runs,
      unanswered,
      unsafe,
    },
    estimates: each(({ value, low, high }) => ({
      value: orInfinity(value),
      low,
      high: high === null || orInfinity(high) === Infinity ? null : high,
    })),
  };
}

/** What went wrong in a row's runs, or an empty string. */
export const troubleIn = ({ runs, unanswered, unsafe }: Row): string =>
  unsafe > 0
    ? `unsafe in ${unsafe} of ${runs} runs`
    : unanswered > 0
      ? `no answer in ${unanswered} of ${runs} runs`
      : "";
