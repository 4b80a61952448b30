import { createRandom } from "../../protocols/core/index.ts";
import { drawSchedule } from "./draw.ts";
import type { Profile } from "./profile.ts";
import { runSchedule, type RunResult } from "./run.ts";
import { serverLimits, type Schedule } from "./schedule.ts";
import { shrinkSchedule } from "./shrink.ts";
import type { System } from "./system.ts";

/**
 * Among thousands of runs, randomised timeouts will now and then split several elections in a row. A call therefore counts as
 * stuck only if it is still unanswered after this many times its deadline.
 */
const grace = 4;

/** The endless sequence of random schedules for a seed. */
export function* randomSchedules(profile: Profile, seed: number): Generator<Schedule, never> {
  const seeds = createRandom(seed, "schedules");
  for (;;) yield drawSchedule(profile, seeds.integer(0, 2 ** 31 - 1));
}

/** Validating and freezing what a step returns takes most of the time, so only one run in this many does it from the start. */
const guardedEvery = 8;

/**
 * Runs a random schedule as fast as possible, and gives calls that miss their deadline the benefit of the doubt. A failure always
 * comes from a run with all checks.
 */
export function trySchedule(system: System, schedule: Schedule): RunResult {
  const lenient = withGrace(schedule);
  const passed = schedule.seed % guardedEvery === 0 ? null : passesUnguarded(system, lenient);
  return passed ?? runSchedule(system, lenient, { checksAtEnd: true });
}

/** Returns null unless the schedule passes when nothing checks what the servers return, except for the number of effects. */
export function passesUnguarded(system: System, schedule: Schedule): RunResult | null {
  try {
    let maxEffects = 0;
    const result = runSchedule(system, schedule, {
      checksAtEnd: true,
      isTrusted: true,
      onStep({ transition }) {
        maxEffects = Math.max(maxEffects, transition.effects.length);
      },
    });
    return result.problem === null && maxEffects <= serverLimits.effectsPerStep ? result : null;
  } catch {
    // The guarded run meets the same error and explains it.
    return null;
  }
}

/** Shrinks a schedule that fails in {@link trySchedule}, such that it still does. Yields the number of steps of each run. */
export function* shrinkRandomSchedule(
  systemFor: (schedule: Schedule) => System,
  schedule: Schedule,
): Generator<number, Schedule> {
  const shrunk = yield* shrinkSchedule(systemFor, schedule);
  if (runSchedule(systemFor(shrunk), withGrace(shrunk)).problem !== null) return shrunk;
  return yield* shrinkSchedule(systemFor, withGrace(schedule));
}

function withGrace(schedule: Schedule): Schedule {
  const rounds = schedule.rounds.map((round) =>
    round.kind === "period" && round.deadline !== undefined
      ? { ...round, deadline: grace * round.deadline }
      : round,
  );
  return { ...schedule, rounds };
}
