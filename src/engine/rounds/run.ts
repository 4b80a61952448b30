import type { ProtocolTypes } from "../../protocols/core/index.ts";
import type { StepTaken, Trace } from "../sim/index.ts";
import { playRound, playStep } from "./adversary.ts";
import { ContractError } from "./guard.ts";
import type { ClientCall } from "./history.ts";
import { PeriodPlayer } from "./period.ts";
import type { Schedule } from "./schedule.ts";
import type { System } from "./system.ts";
import { World, type Problem, type RunOptions } from "./world.ts";

export interface RunResult {
  /** Null if the run passed. */
  readonly problem: Problem | null;
  /** The steps that servers took. */
  readonly steps: number;
  /** How many rounds were begun. */
  readonly rounds: number;
  readonly calls: readonly ClientCall[];
}

/** A run with everything that the player shows. */
export interface RecordedRun extends RunResult {
  readonly trace: Trace;
  /** The steps of servers and clients, with their states. */
  readonly taken: readonly StepTaken<ProtocolTypes>[];
}

/** Runs a schedule until it ends or fails. */
export function runSchedule(system: System, schedule: Schedule, options: RunOptions = {}): RunResult {
  return playAll(new World(system, schedule, options), schedule);
}

/** @param onStep is called after each call of `step`, before its effects happen. */
export function recordSchedule(
  system: System,
  schedule: Schedule,
  onStep?: RunOptions["onStep"],
): RecordedRun {
  const taken: StepTaken<ProtocolTypes>[] = [];
  const world = new World(system, schedule, {
    keepsTrace: true,
    onStep(step) {
      taken.push(step);
      onStep?.(step);
    },
  });
  const result = playAll(world, schedule);
  const trace = {
    protocol: world.protocolName,
    seed: null,
    names: system.names,
    events: world.cluster.events,
  };
  return { ...result, trace, taken };
}

function playAll(world: World, schedule: Schedule): RunResult {
  const periods = new PeriodPlayer(world);
  let rounds = 0;
  try {
    world.startAll(schedule);
    for (const round of schedule.rounds) {
      if (world.hasFailed) break;
      rounds++;
      if (round.kind !== "period") periods.stop();
      if (round.kind === "period") periods.play(round);
      else if (round.kind === "step") playStep(world, round);
      else playRound(world, round);
    }
  } catch (error) {
    if (!(error instanceof ContractError)) throw error;
    world.problem = { kind: "contract", error };
  }
  world.checkHistory();
  return { problem: world.problem, steps: world.steps, rounds, calls: world.history.calls };
}
