/** Measures a design in the seeded runs of a challenge. */
import { ModelFault } from "../../engine/check/index.ts";
import type { Setup } from "../../engine/sim/index.ts";
import { formatBallot, milliseconds, type ProtocolTypes } from "../../protocols/core/index.ts";
import { simulateWatched } from "../../tools/verify/index.ts";
import { threeDigits } from "../charts/index.ts";
import {
  classEntrant,
  never,
  TimedRun,
  type Entrant,
  type ProtocolClass,
  type Trial,
} from "../compare/index.ts";
import { estimateQuantile } from "../statistics/summary.ts";
import type { Challenge, Goal, Measure } from "./challenges.ts";

export const runs = 200;

/** One unanswered run misses the goal, and such runs are the slowest to simulate, so a case ends after this many. */
export const maxUnanswered = 10;

/** A run that takes longer is caught in a loop. */
const maxSteps = 100_000;

export interface Score extends Goal {
  /** Null if a client had no answer, or a run was unsafe. */
  readonly value: number | null;
  /** Why there is no value. */
  readonly trouble?: string;
}

export interface Measurement {
  readonly scores: readonly Score[];
  /** The first run that violated safety. */
  readonly unsafe?: { readonly entrant: Entrant; readonly trial: Trial; readonly seed: number };
}

/**
 * Yields the number of finished runs.
 * @throws ModelFault if a run does not end.
 */
export function* measure({ cases }: Challenge, Design: ProtocolClass): Generator<number, Measurement> {
  const scores: Score[] = [];
  let unsafe: Measurement["unsafe"];
  for (const [nth, { trial, goals }] of cases.entries()) {
    const entrant = classEntrant(Design, trial, false);
    const samples: Sample[] = [];
    let trouble: string | undefined;
    for (let seed = 1, unanswered = 0; seed <= runs && unanswered < maxUnanswered; seed++) {
      const sample = sampleOf(entrant, trial, seed);
      samples.push(sample);
      if (sample.isUnsafe) {
        [trouble, unsafe] = [`unsafe in run ${seed}`, unsafe ?? { entrant, trial, seed }];
        break;
      }
      if (sample.wait === never) unanswered++;
      if (unanswered > 0) trouble = `no answer in ${unanswered} of ${seed} runs`;
      yield nth * runs + seed;
    }
    for (const goal of goals)
      scores.push(
        trouble === undefined
          ? { ...goal, value: threeDigits(valueOf(goal.measure, samples, trial)) }
          : { ...goal, value: null, trouble },
      );
  }
  return { scores, ...(unsafe && { unsafe }) };
}

interface Sample {
  /** In ms. */
  readonly wait: number;
  readonly isUnsafe: boolean;
  /** The last two are counted in the calm period. */
  readonly elections: number;
  readonly messages: number;
}

function valueOf(quantity: Measure, samples: readonly Sample[], { delay, calm = 0 }: Trial): number {
  if (quantity === "elections" || quantity === "messages") {
    const perSecond =
      samples.reduce((sum, sample) => sum + sample[quantity], 0) / ((samples.length * calm) / 1_000);
    return quantity === "elections" ? 60 * perSecond : perSecond;
  }
  const waits = samples.map(({ wait }) => wait).sort((a, b) => a - b);
  const { value } = estimateQuantile(waits, quantity === "median" ? 0.5 : 0.95)!;
  return quantity === "p95 in delays" ? value / delay : value;
}

function sampleOf(entrant: Entrant, trial: Trial, seed: number): Sample {
  let [timed, ballots, elections, messages] = [null! as TimedRun, new Set<string>(), 0, 0];
  const run = simulateWatched((): Setup<ProtocolTypes> => {
    [timed, ballots, elections, messages] = [new TimedRun(entrant, trial, seed), new Set(), 0, 0];
    return {
      ...timed.setup,
      untilSteps: maxSteps,
      observer(event) {
        timed.setup.observer!(event);
        if (event.kind !== "send" || trial.calm === undefined) return;
        const end = timed.struckAt ?? -Infinity;
        const isCalm = event.at < end && event.at >= end - milliseconds(trial.calm);
        const ballot = entrant.leads(event.message, event.node);
        const isNew = ballot !== null && ballots.size < ballots.add(formatBallot(ballot)).size;
        if (isCalm && isNew) elections++;
        if (isCalm && event.to !== event.node) messages++;
      },
    };
  });
  if (run.ended === "step limit")
    throw new ModelFault(
      `A run of ${entrant.protocol.name} had not ended after ${maxSteps.toLocaleString("en")} steps. Look for a timer or a message that causes itself again at once. Timers count microseconds, so write milliseconds(25) for 25 ms.`,
    );
  const { wait, violation } = timed.measured(run);
  return {
    wait: wait === null ? never : wait / milliseconds(1),
    isUnsafe: violation !== null,
    elections,
    messages,
  };
}
