/** Simulated duels between proposers that all follow the solution's rule (*Paxos Made Simple*, section 2.4). */
import {
  formatDuration,
  milliseconds,
  nodes,
  seconds,
  type Duration,
  type TimerSpan,
} from "../../../protocols/core/index.ts";
import { singleDecreePhrases } from "../../../protocols/single-decree/index.ts";
import { describeTrace } from "../../../engine/sim/index.ts";
import { bmcDuel, type DuelOptions } from "../../../course/scenarios/duels/duel.ts";
import { competingProposers, phaseDuration } from "../../../course/scenarios/duels/strategies.ts";
import type { Finding, Judging, Run } from "../../core/exercise.ts";
import { reference, type BackoffModule, type Refusal } from "./mutants.ts";

interface Duel extends Partial<DuelOptions> {
  readonly setting: Omit<Refusal, "attempt">;
}

/**
 * Duels never pass a higher attempt to the solution. An unbounded power of 2 overflows soon after it, and that mistake should
 * cost only the check of the bounds.
 */
const maxAttempt = 1_000;

/** The nearest valid range, so that a mistake in the bounds costs only the check of the bounds. */
function clamped({ min, max }: TimerSpan, cap: Duration): TimerSpan {
  const clamp = (time: Duration): Duration => Math.floor(Math.min(cap, Math.max(0, time)));
  return { min: Math.min(clamp(min), clamp(max)), max: clamp(max) };
}

function simulated({ backoff }: BackoffModule, { setting, ...options }: Duel) {
  const strategy = competingProposers({
    patience: () => ({ min: 3 * phaseDuration, max: 3 * phaseDuration }),
    backoff: (attempt) =>
      clamped(backoff({ attempt: Math.min(attempt, maxAttempt), ...setting }), setting.cap),
  });
  return bmcDuel.run({ trace: "off", ...options, strategy });
}

/** The time until a value is chosen, or Infinity if none is chosen within the duel's time limit. */
const durationOf = (module: BackoffModule, duel: Duel): Duration =>
  simulated(module, duel).summary.timeToDecide ?? Infinity;

/** The seeds of the simulations, which are the same for every student. */
const seeds = (count: number, { corpus }: Judging): readonly number[] =>
  nodes(count).map((nth) => 1_000 * corpus + nth + 1);

interface Failure {
  readonly duel: Duel;
  readonly sentence: string;
  /** The attempt whose range shows the problem best, and what that range has to achieve. */
  readonly attempt: number;
  readonly expected: string;
}

/** Shows the beginning of the duel, and the ranges that the rule returns in it. */
function findingOf(
  module: BackoffModule,
  judging: Judging,
  { duel, sentence, attempt, expected }: Failure,
): Finding {
  if (judging.isScoreOnly) return { sentence };
  const { trace } = simulated(module, { ...duel, untilTime: milliseconds(150), trace: "full" });
  const story = describeTrace(trace, singleDecreePhrases).map(({ text }) => text);
  const ranges = [1, 2, 3, 10].map((nth) => {
    const { min, max } = clamped(module.backoff({ attempt: nth, ...duel.setting }), duel.setting.cap);
    return `${formatDuration(min)} to ${formatDuration(max)}`;
  });
  const transcript = judging.transcript();
  transcript.recording(module).backoff({ attempt, ...duel.setting });
  return {
    sentence: `${sentence} Within the cap, your waits after attempts 1, 2, 3 and 10 are ${ranges.join(", ")}.`,
    counterexample: { property: "duels end", story: story.slice(0, 30), trace, isBeginning: true },
    calls: transcript.lines(expected),
  };
}

/** With caps this small, some duels never end unless the waits are random. */
const tightCaps = [
  { proposers: 2, cap: milliseconds(10) },
  { proposers: 3, cap: milliseconds(15) },
  { proposers: 4, cap: milliseconds(20) },
];

export const endsWithConstantLatency: Run<BackoffModule> = (module, _, judging) => {
  for (const { proposers, cap } of tightCaps) {
    for (const [nth, seed] of seeds(6, judging).entries()) {
      const apart = milliseconds(2.5 + 3 * nth);
      const duel = {
        setting: { roundTrip: milliseconds(2), cap },
        seed,
        proposers,
        apart,
        untilTime: seconds(40),
      };
      if (durationOf(module, duel) < Infinity) continue;
      return findingOf(module, judging, {
        duel,
        sentence: `${proposers} proposers start ${formatDuration(apart)} apart, with a cap of ${formatDuration(cap)}, and are still preempting each other after 40 seconds.`,
        attempt: 10,
        expected: "any range that is wide enough to separate the proposers, also at the cap",
      });
    }
  }
  return null;
};

const defaults = { roundTrip: phaseDuration, cap: 64 * phaseDuration };

export const endsOnSlowNetwork: Run<BackoffModule> = (module, _, judging) => {
  const setting = { ...defaults, roundTrip: phaseDuration / 20 };
  for (const [nth, seed] of seeds(45, judging).entries()) {
    const duel = { setting, seed, proposers: nth < 30 ? 2 : 5, jitter: 0.1, untilTime: seconds(2) };
    if (durationOf(module, duel) < Infinity) continue;
    return findingOf(module, judging, {
      duel,
      sentence: `roundTrip is 1 ms, but a phase takes 20 ms, and ${duel.proposers} proposers have not chosen a value after 2 seconds.`,
      attempt: 10,
      expected:
        "any range that has by now grown to several real phases, without delaying the decision for seconds",
    });
  }
  return null;
};

const duelsPerMedian = 41;

/** Compares the median duration of each kind of duel with the reference's. */
export function isQuick(kinds: Readonly<Record<string, Partial<DuelOptions>>>): Run<BackoffModule> {
  const medians = new Map<string, Duration>();
  return (module, _, judging) => {
    for (const [kind, options] of Object.entries(kinds)) {
      const duels = seeds(duelsPerMedian, judging).map((seed) => ({ ...options, setting: defaults, seed }));
      const key = `${judging.corpus} ${kind}`;
      if (!medians.has(key)) {
        const durations = duels.map((duel) => durationOf(reference, duel)).sort((a, b) => a - b);
        medians.set(key, durations[(duelsPerMedian - 1) / 2]!);
      }
      const limit = 2 * medians.get(key)!;
      // A duel's duration counts from its first proposal, which comes within one phase of the start, so simulate one phase
      // longer.
      const slow = duels.filter(
        (duel) => durationOf(module, { ...duel, untilTime: limit + phaseDuration }) > limit,
      );
      if (2 * slow.length < duelsPerMedian) continue;
      return findingOf(module, judging, {
        duel: slow[0]!,
        sentence: `${kind}, ${slow.length} of ${duelsPerMedian} duels take longer than ${formatDuration(limit)}, which is twice the median of the reference.`,
        attempt: 1,
        expected: "any ranges with which half of these duels end in time",
      });
    }
    return null;
  };
}
