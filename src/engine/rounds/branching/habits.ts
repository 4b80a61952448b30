import type { Random } from "../../../protocols/core/index.ts";
import { occasionalRates, type Profile } from "../profile.ts";

export type Habits = ReturnType<typeof drawHabits>;

/** The weights of the moves in one branch, and its probabilities. As in `drawRates`, each fault is absent from many branches. */
export function drawHabits(random: Random, { hasCrashes, workloads, electsOnDemand = false }: Profile) {
  const sometimes = occasionalRates(random);
  return {
    weights: {
      elect: random.pick([1, 2, 3]),
      call: random.pick(electsOnDemand ? [1, 2] : [2, 3, 5]),
      timer: electsOnDemand ? 0 : sometimes(0.6, 0.5, 1.5),
      late: sometimes(0.8, 1, 3),
      resume: sometimes(0.5, 0.5, 1.5),
      reboot: hasCrashes ? sometimes(0.4, 0.5, 1.5) : 0,
      jumble: electsOnDemand ? 0 : sometimes(0.25, 2, 6),
    },
    tear: hasCrashes ? sometimes(0.4, 0.3, 0.7) : 0,
    partial: random.pick(electsOnDemand ? [0.5, 0.9] : [0.15, 0.4, 0.6]),
    // Two hops complete the first phase of a ballot.
    partialHops: electsOnDemand ? [0, 1, 2, 2, 2, 2, 3, 3] : [0, 1, 1, 1, 2, 2, 3],
    holdOwn: sometimes(0.6, 0.4, 0.8),
    echoes: random.chance(0.8),
    everyone: random.pick(electsOnDemand ? [0, 0.2, 0.4] : [0, 0.15]),
    minority: random.pick([0, 0.15, 0.4]),
    retry: random.pick([0, 0.2]),
    burst: electsOnDemand ? 0 : sometimes(0.15, 0.4),
    workload: random.pick(workloads),
  };
}
