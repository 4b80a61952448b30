import type { Random } from "../../../protocols/core/index.ts";
import { occasionalRates, type Profile } from "../profile.ts";
import type { Occasional, Tuning } from "./tuning.ts";

export type Habits = ReturnType<typeof drawHabits>;

/** The weights of the moves in one branch, and its probabilities. As in `drawRates`, each fault is absent from many branches. */
export function drawHabits(
  random: Random,
  { weights, duels, habits }: Tuning,
  { hasCrashes, workloads }: Profile,
) {
  const sometimes = ({ share, values }: Occasional): number => occasionalRates(random)(share, ...values);
  return {
    weights: {
      elect: random.pick(weights.elect),
      call: random.pick(weights.call),
      timer: sometimes(weights.timer),
      late: sometimes(weights.late),
      resume: sometimes(weights.resume),
      reboot: hasCrashes ? sometimes(weights.reboot) : 0,
      jumble: sometimes(weights.jumble),
      overtake: duels ? sometimes(duels.overtake) : 0,
      stall: duels ? sometimes(duels.stall) : 0,
    },
    tear: hasCrashes ? sometimes(habits.tear) : 0,
    partial: random.pick(habits.partial),
    holdOwn: sometimes(habits.holdOwn),
    echoes: random.chance(habits.echoes),
    everyone: random.pick(habits.everyone),
    minority: random.pick(habits.minority),
    retry: random.pick(habits.retry),
    burst: sometimes(habits.burst),
    workload: random.pick(workloads),
  };
}
