import type { Duration, Random } from "../../protocols/core/index.ts";

/** The space of schedules to draw from. A value that a list contains twice is drawn twice as often. */
export interface Profile {
  readonly servers: readonly number[];
  readonly clients: readonly number[];
  readonly snapshotEvery: readonly number[];
  /** The numbers of terms in a run. */
  readonly terms: readonly number[];
  /** The mixes of operations, of which each run uses one. */
  readonly workloads: readonly (readonly string[])[];
  /** The operation that reveals the state of the service at the end. */
  readonly read: string;
  readonly hasCrashes: boolean;
  /** Whether servers compete only once a client has called them, as in single-decree consensus. */
  readonly electsOnDemand?: boolean;
  /** Without a deadline, progress is not checked. */
  readonly deadline?: Duration;
}

/**
 * The probabilities of one run. Each kind of fault is absent from many runs and frequent in some, which finds more bugs than the
 * same mix in every run (Groce et al., *Swarm Testing*, 2012).
 */
export function drawRates(random: Random, { hasCrashes, electsOnDemand = false }: Profile) {
  const sometimes = occasionalRates(random);
  return {
    callFirst: electsOnDemand ? 1 : sometimes(0.1, 0.5),
    callsPerTerm: random.pick(electsOnDemand ? [0, 0, 0, 1] : [1, 1, 2, 2, 3, 6]),
    partialElection: random.pick(electsOnDemand ? [0.6, 0.9] : [0.1, 0.5, 0.8]),
    endOnResponse: sometimes(0.4, 1),
    partialRound: random.pick([0.1, 0.3, 0.5]),
    otherGroup: random.pick([0.3, 0.7, 1]),
    minority: random.pick([0.2, 0.5, 0.8]),
    otherServer: random.pick([0, 0.15, 0.5]),
    rival: sometimes(0.4, 0.4, 0.8),
    late: sometimes(0.5, 0.25, 0.5),
    duplicate: sometimes(0.4, 0.3, 0.7),
    echo: sometimes(0.35, 0.4, 0.9),
    timer: sometimes(0.5, 0.15, 0.3),
    retry: random.pick([0, 0.15, 0.4]),
    firstClient: random.pick([0, 0.7, 1]),
    flush: sometimes(0.2, 1),
    reboot: hasCrashes ? sometimes(0.35, 0.15, 0.5) : 0,
    crashInStep: hasCrashes ? sometimes(0.15, 0.2, 0.4) : 0,
    holdReplies: sometimes(0.2, 0.4),
    duplicateAll: sometimes(0.15, 0.5),
    reverse: sometimes(0.2, 0.5),
    catchUp: electsOnDemand ? 0 : sometimes(0.12, 0.6),
    period: sometimes(0.06, 0.5),
  };
}

/** Returns a function that draws one of the rates in a share of the runs, and 0 in the others. */
export const occasionalRates =
  (random: Random) =>
  (share: number, ...rates: number[]): number =>
    random.chance(share) ? random.pick(rates) : 0;
