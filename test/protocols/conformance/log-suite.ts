import { describe, expect, it } from "vitest";
import type { Network, Run, Storm } from "../../../src/engine/sim/index.ts";
import type { ProtocolTypes } from "../../../src/protocols/core/index.ts";
import { drawLogStorm } from "./replicated-log-storms.ts";
import { runLogStorm, type LogCandidate, type Replicating, type StormyRun } from "./replicated-log.ts";
import { Logbook, type Sightings } from "./sightings.ts";

/** One configuration in so many storms. */
export interface LogTrial<V extends ProtocolTypes> {
  readonly name: string;
  readonly runs: number;
  readonly storm: (seed: number) => StormyRun<V>;
  readonly excuse?: Excuse<V>;
}

/** Why a candidate need not serve its clients after some of the storms. Nothing excuses it from being safe. */
export interface Excuse<V extends ProtocolTypes> {
  readonly because: string;
  readonly excuses: (run: Run<V>) => boolean;
  /** In so many runs it serves them all the same. */
  readonly servesAtLeast: number;
}

/** A candidate in the storms of the suite for logs; by default in the stormy network. */
export const inStorms = <V extends Replicating<Operation>, Operation, Result>(
  runs: number,
  candidate: LogCandidate<V, Operation, Result>,
  network?: Network,
): LogTrial<V> =>
  inOwnStorms(runs, candidate, (seed) => drawLogStorm<V, Operation, Result>(candidate, seed, network));

export const inOwnStorms = <V extends Replicating<Operation>, Operation, Result>(
  runs: number,
  candidate: LogCandidate<V, Operation, Result>,
  draw: (seed: number) => Storm<V>,
): LogTrial<V> => ({ name: candidate.name, runs, storm: (seed) => runLogStorm(candidate, draw(seed)) });

export function onlySafe<V extends ProtocolTypes>(because: string, trial: LogTrial<V>): LogTrial<V> {
  return { ...trial, excuse: { because, excuses: () => true, servesAtLeast: 0 } };
}

/** Defines the tests of a protocol, with all storms or only this share of each trial. */
export type LogSuite = (share?: number) => void;

/** @param sightings - what the storms of all trials together have to bring about. */
export function logSuite<V extends ProtocolTypes>(
  title: string,
  trials: readonly LogTrial<V>[],
  sightings?: Sightings<NoInfer<V>>,
): LogSuite {
  return (share = 1) => {
    const seen = new Logbook<V>(sightings ?? {});
    describe.each(trials.map((trial) => shortened(trial, share)))(`${title}, $name`, (trial) => {
      it(titleOf(trial), () => expectTrialPasses(trial, seen));
    });
    if (sightings === undefined) return;
    it(`${title}: the fault runs cover every listed scenario`, async ({ annotate }) => {
      expect(seen.neverSeen).toEqual([]);
      await annotate(seen.report);
    });
  };
}

/** The first storms of a trial. They differ, so that a few less may be served than in proportion. */
function shortened<V extends ProtocolTypes>(trial: LogTrial<V>, share: number): LogTrial<V> {
  if (share === 1) return trial;
  const { runs, excuse } = trial;
  const servesAtLeast = Math.floor((excuse?.servesAtLeast ?? 0) * share * 0.9);
  return {
    ...trial,
    runs: Math.ceil(runs * share),
    ...(excuse && { excuse: { ...excuse, servesAtLeast } }),
  };
}

function titleOf<V extends ProtocolTypes>({ runs, excuse }: LogTrial<V>): string {
  const unless = excuse === undefined ? "" : `, unless ${excuse.because}`;
  return `is safe in ${runs} fault runs, and serves clients at every node afterwards${unless}`;
}

/** Fails with the seed, and with as little of the storm as it takes. */
export function expectTrialPasses<V extends ProtocolTypes>(
  { runs, storm, excuse }: LogTrial<V>,
  seen?: Logbook<V>,
): void {
  let served = 0;
  for (let seed = 1; seed <= runs; seed++) {
    const { run, complaint, explained } = storm(seed);
    const isExcused = complaint?.kind === "stuck" && excuse?.excuses(run) === true;
    if (complaint !== null && !isExcused) expect.fail(explained());
    if (complaint === null) served++;
    seen?.note(run);
  }
  if (excuse !== undefined) expect(served).toBeGreaterThanOrEqual(excuse.servesAtLeast);
}
