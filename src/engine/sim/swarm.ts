import type { ProtocolTypes } from "../../protocols/core/index.ts";
import type { Run, Violation } from "./run.ts";
import { type Storm, type SystemUnderTest, runStorm, type StormProfile, drawStorm } from "./storm.ts";

/**
 * The input of {@link swarm}: the system under test, the profile of its faults, and the number of runs, whose seeds
 * count up from `from`.
 */
export interface Swarm<V extends ProtocolTypes> extends SystemUnderTest<V> {
  readonly storms: StormProfile<V>;
  /** By default 1. */
  readonly from?: number;
  readonly runs: number;
  /** Called after every run, for example to count rare events. */
  readonly onRun?: (run: Run<V>) => void;
  /**
   * Polled before each attempt to shrink a failing schedule. Once it returns true, the smallest schedule so far is
   * reported.
   */
  readonly shouldStopShrinking?: () => boolean;
}

/** The result of {@link swarm}: the number of runs, and the first one that violated a property, if any. */
export interface SwarmReport<V extends ProtocolTypes> {
  /** The number of runs so far, including the failing one. */
  readonly runs: number;
  readonly failure: StormFailure<V> | null;
}

/** A random fault schedule that violates a property, before and after shrinking. */
export interface StormFailure<V extends ProtocolTypes> {
  /** The original fault schedule, which its seed reproduces. */
  readonly storm: Storm<V>;
  /** The smallest schedule found that still fails. */
  readonly shrunk: Storm<V>;
  /** The run of the shrunk schedule. */
  readonly run: Run<V>;
  readonly violation: Violation;
}

/**
 * Tests a protocol under many random fault schedules and minimises the first one that fails. Use it for systems that
 * are too large to explore exhaustively.
 *
 * @example
 * const quorums = majority(nodes(5));
 * const { failure } = swarm<SingleDecree<string>>({
 *   protocol: singleDecree({ quorums }),
 *   properties: singleDecreeSafety(quorums),
 *   storms: { nodes: 5, requests: () => [propose(0, "A"), propose(1, "B")] },
 *   runs: 100,
 * });
 */
export function swarm<V extends ProtocolTypes>(search: Swarm<V>): SwarmReport<V> {
  const steps = swarmStepwise(search);
  for (;;) {
    const step = steps.next();
    if (step.done === true) return step.value;
  }
}

/** {@link swarm} as a generator that yields after every run, so that the caller can show progress or stop early. */
export function* swarmStepwise<V extends ProtocolTypes>(
  search: Swarm<V>,
): Generator<SwarmReport<V>, SwarmReport<V>> {
  const { storms, from = 1, runs, onRun } = search;
  for (let nth = 0; nth < runs; nth++) {
    const storm = drawStorm(storms, from + nth);
    const run = runStorm(search, storm);
    onRun?.(run);
    if (run.violation !== null) return { runs: nth + 1, failure: explain(search, storm) };
    yield { runs: nth + 1, failure: null };
  }
  return { runs, failure: null };
}

/** The simulator is deterministic, so this is the fault of the code under test. */
export class UnrepeatableRunError extends Error {
  override readonly name = "UnrepeatableRunError";
  override readonly message =
    "A run violated a property, but did not when it was repeated. Does `step` or a property keep data from other runs, for example in a variable of the module?";
}

function explain<V extends ProtocolTypes>(system: Swarm<V>, storm: Storm<V>): StormFailure<V> {
  const shrunk = shrinkStorm(
    storm,
    (smaller) => system.shouldStopShrinking?.() !== true && runStorm(system, smaller).violation !== null,
  );
  const run = runStorm({ ...system, trace: "full" }, shrunk);
  if (run.violation === null) throw new UnrepeatableRunError();
  return { storm, shrunk, run, violation: run.violation };
}

/**
 * Minimises a failing {@link Storm} until removing any single request or fault makes it pass. This is delta debugging
 * (Zeller and Hildebrandt, *Simplifying and Isolating Failure-Inducing Input*, 2002): it removes ever smaller chunks
 * and starts again after each success. Each trial repeats the whole run, because removing a fault changes later random
 * draws.
 */
export function shrinkStorm<V extends ProtocolTypes>(
  storm: Storm<V>,
  fails: (storm: Storm<V>) => boolean,
): Storm<V> {
  let smallest = storm;
  let portion = Math.ceil(storm.happenings.length / 2);
  while (portion > 0) {
    const smaller = withEachChunkRemoved(smallest, portion).find(fails);
    if (smaller !== undefined) smallest = smaller;
    else portion = portion === 1 ? 0 : Math.ceil(portion / 2);
  }
  return smallest;
}

/** The schedules obtained by removing each chunk of `size` consecutive events. */
export function withEachChunkRemoved<V extends ProtocolTypes>(
  storm: Storm<V>,
  size: number,
): readonly Storm<V>[] {
  const { happenings } = storm;
  const starts = Array.from({ length: Math.ceil(happenings.length / size) }, (_, nth) => nth * size);
  return starts.map((start) => ({ ...storm, happenings: happenings.toSpliced(start, size) }));
}
