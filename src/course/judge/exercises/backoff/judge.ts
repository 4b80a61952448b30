import { number, object } from "valibot";
import {
  formatDuration,
  milliseconds,
  sameData,
  seconds,
  type Duration,
  type Random,
  type TimerSpan,
} from "../../../../protocols/core/index.ts";
import { singleDecreePhrases } from "../../../../protocols/single-decree/index.ts";
import { tell } from "../../../../engine/sim/index.ts";
import {
  competingProposers,
  phaseDuration,
  retryWithRandomDelay,
  type DuelStrategy,
} from "../../../scenarios/duels/strategies.ts";
import { bmcDuel, type DuelOptions } from "../../../scenarios/duels/duel.ts";
import {
  exerciseOfFunctions,
  type FailingRun,
  type Finding,
  type OldRun as Run,
  type Problem,
} from "../../exercise.ts";
import { firstFinding } from "../../cases.ts";
import { mutants, type BackoffModule, type Refusal } from "./mutants.ts";

export const exercise = exerciseOfFunctions<BackoffModule>("backoff", {
  answers: { backoff: object({ min: number(), max: number() }) },
  cases: [
    // Checks that the span is valid for a timer and within the cap, for any attempt.
    {
      name: "returns a time range that a timer can use, within the cap",
      points: 2,
      hint: 3,
      why: "A duel can last for any number of ballots, and the last refusal needs a timer like the first. Nobody waits longer than the cap.",
      run(module, random) {
        const settings = [
          { roundTrip: random.integer(200, 999), cap: random.integer(1_000, 40_000) },
          { roundTrip: random.integer(15_000, 40_000), cap: random.integer(1_000_000, 9_000_000) },
          // The cap may be less than a single round trip.
          { roundTrip: random.integer(15_001, 40_001), cap: random.integer(1_001, 9_001) },
          // An hour has more microseconds than 32 bits can count.
          { roundTrip: 3_000_000, cap: 3_600_000_000 },
        ];
        const attempts = [1, 2, 3, 4, 5, 10, 20, 31, 32, 33, 60, 64, 65, 101, 1_100];
        const refusals = settings.flatMap((setting) => attempts.map((attempt) => ({ attempt, ...setting })));
        const wrong = refusals.map((refusal) => wrongSpan(module, refusal));
        return wrong.find((found) => found !== null) ?? null;
      },
    },
    // Duels that must end. (*Paxos Made Simple*, section 2.4, begins with one that does not.)
    {
      name: "ends every duel if each message takes exactly the same time",
      points: 3,
      hint: 1,
      why: "Proposers with the same rule, who begin together, stay together unless the rule makes them different. Nothing unsafe happens, but it never ends.",
      run: onDuels((module, random) => {
        const roundTrip = milliseconds(2) + random.integer(-99, 99);
        for (const { proposers, cap } of tightCaps) {
          for (let gap = 2.5; gap < 20; gap += 3) {
            const apart = milliseconds(gap) + random.integer(-99, 99);
            const strategy = followers(module, { roundTrip, cap });
            const duel = { seed: seedOf(random), proposers, apart, strategy, untilTime: seconds(40) };
            if (timeOf(duel) === Infinity) return endless(duel, cap);
          }
        }
        return null;
      }),
    },
    {
      name: "ends duels if a phase takes twenty times as long as expected",
      points: 2,
      hint: 2,
      why: "Nobody tells a proposer that the network has become slow. If its waiting times do not grow, they are always too short.",
      run: onDuels((module, random) => {
        const setting = { roundTrip: phaseDuration / 20, cap: 64 * phaseDuration };
        for (const [proposers, duels] of [
          [2, 40],
          [5, 15],
        ] as const) {
          const strategy = followers(module, setting);
          for (let nth = 0; nth < duels; nth++) {
            const duel = { seed: seedOf(random), proposers, jitter: 0.1, strategy, untilTime: seconds(10) };
            const time = timeOf(duel);
            if (time <= seconds(2)) continue;
            return {
              sentence: `It thinks that a phase takes 1 ms; it takes 20. ${proposers} rivals needed ${time === Infinity ? "more than 10 s" : formatDuration(time)} to get anything chosen.`,
              counterexample: beginning(duel, milliseconds(200)),
            };
          }
        }
        return null;
      }),
    },
    // The duels must also end soon.
    {
      name: "ends half of the duels within twice the time of the reference",
      points: 2,
      hint: 2,
      why: "A proposer that returns too early interrupts the others again. One that returns too late has wasted the time.",
      run: onDuels((module, random) =>
        firstFinding([2, 3, 5], (proposers) => {
          const both = medians(module, random, { proposers, jitter: 0.1 });
          return tooLate(
            both,
            `${proposers} rivals`,
            "Is the first wait too long, or does it take too many?",
          );
        }),
      ),
    },
    {
      name: "is as quick if the other proposer dies",
      points: 1,
      hint: 2,
      why: "Bandra waits so that Kurla can finish, but Kurla has crashed. If Bandra waits too long, nothing happens in the meantime.",
      run: onDuels((module, random) => {
        const deaths = [{ node: 1, at: milliseconds(20) }];
        const both = medians(module, random, { apart: milliseconds(15), deaths });
        return tooLate(both, "The other one dies", "There is nobody to wait for.");
      }),
    },
  ],
  mutants,
  repairs: [
    { backoff: (span, _, { cap }) => usable(span, cap) },
    { backoff: ({ max }) => ({ min: 0, max }) },
    { backoff: (span, wanted, { cap }) => (sameData(span, usable(span, cap)) ? asLong(span, wanted) : span) },
  ],
  lessonFunctions: {
    stepBack: {
      build: (
        stepBack: (attempt: number, roundTrip: number, cap: number) => ReturnType<BackoffModule["backoff"]>,
      ) => ({ backoff: ({ attempt, roundTrip, cap }) => stepBack(attempt, roundTrip, cap) }),
    },
  },
});

/** The nearest span that a timer accepts, within the cap. */
function usable({ min, max }: TimerSpan, cap: Duration): TimerSpan {
  const within = (time: Duration): Duration => Math.floor(Math.min(cap, Math.max(0, time)));
  return { min: Math.min(within(min), within(max)), max: within(max) };
}

/** A span that ends when the other one does, with the same share of chance in it. */
const asLong = ({ min, max }: TimerSpan, other: TimerSpan): TimerSpan => ({
  min: max === 0 ? 0 : Math.floor((min / max) * other.max),
  max: other.max,
});

/** The rule returned a span that no timer accepts, so there is no duel to test. */
class UnfitSpan extends Error {
  override readonly name = "UnfitSpan";
}

/**
 * Proposers that all follow the rule. They wait three phases for an answer, and never longer than the cap,
 * whatever the rule returns.
 */
function followers({ backoff }: BackoffModule, setting: Omit<Refusal, "attempt">): DuelStrategy {
  const patience = { min: 3 * phaseDuration, max: 3 * phaseDuration };
  return competingProposers({
    patience: () => patience,
    backoff(attempt) {
      const span = backoff({ attempt, ...setting });
      const wrong = unfit(span);
      if (wrong === null)
        return { min: Math.min(span.min, setting.cap), max: Math.min(span.max, setting.cap) };
      throw new UnfitSpan(`After refusal ${attempt} it waits from ${span.min} to ${span.max} µs: ${wrong}.`);
    },
  });
}

/** A case with duels. */
function onDuels(run: Run<BackoffModule>): Run<BackoffModule> {
  return (module, random): Problem => {
    try {
      return run(module, random);
    } catch (error) {
      if (error instanceof UnfitSpan) return error.message;
      throw error;
    }
  };
}

/** The duration of a duel; infinite if it did not end in time. */
const timeOf = (options: Partial<DuelOptions>): Duration =>
  bmcDuel.run({ trace: "off", ...options }).summary.timeToDecide ?? Infinity;

/** Enough to see the first refusals. */
const toldSteps = 30;

/** The beginning of a duel that does not end. */
function beginning(options: Partial<DuelOptions>, untilTime: Duration): FailingRun {
  const { trace } = bmcDuel.run({ ...options, untilTime, trace: "full" });
  const story = tell(trace, singleDecreePhrases).map(({ text }) => text);
  return { property: "duels end", story: story.slice(0, toldSteps), trace, isBeginning: true };
}

function wrongSpan(module: BackoffModule, refusal: Refusal): string | null {
  const { min, max } = module.backoff(refusal);
  const { attempt, roundTrip, cap } = refusal;
  const told = `After refusal ${attempt} (a round trip of ${roundTrip} µs, a cap of ${cap} µs) it waits from ${min} to ${max} µs`;
  const wrong = unfit({ min, max });
  if (wrong !== null) return `${told}: ${wrong}.`;
  return max <= cap ? null : `${told}: that is more than the cap, ${formatDuration(cap)}.`;
}

/** The fault of a span, as the end of a sentence; null if it is valid. */
function unfit({ min, max }: { readonly min: number; readonly max: number }): string | null {
  if (!Number.isSafeInteger(min) || !Number.isSafeInteger(max)) return "a timer runs for whole microseconds";
  if (min < 0) return "nobody can wait for less than nothing";
  return max < min ? "the shortest wait is longer than the longest" : null;
}

const usual = { roundTrip: phaseDuration, cap: 64 * phaseDuration };

const duelsEach = 60;

/** The median times of the same duels with the solution's rule and with the reference's. */
function medians(
  module: BackoffModule,
  random: Random,
  night: Partial<DuelOptions>,
): readonly [Duration, Duration] {
  const seeds = Array.from({ length: duelsEach }, () => random.integer(1, 1_000_000));
  const median = (strategy: DuelOptions["strategy"]): Duration => {
    const times = seeds.map((seed) => timeOf({ ...night, seed, strategy, untilTime: seconds(10) }));
    return times.sort((a, b) => a - b)[duelsEach / 2] ?? Infinity;
  };
  return [median(followers(module, usual)), median(retryWithRandomDelay(usual.roundTrip, usual.cap))];
}

function tooLate([yours, reference]: readonly [Duration, Duration], who: string, hint: string): Problem {
  if (yours <= 2 * reference) return null;
  const time = yours === Infinity ? "more than 10 s" : formatDuration(yours);
  return `${who}: half of the duels need ${time} with your rule, and ${formatDuration(reference)} with the reference. ${hint}`;
}

/** With such small caps, some duels never end unless the waits are random. */
const tightCaps = [
  { proposers: 2, cap: milliseconds(10) },
  { proposers: 3, cap: milliseconds(15) },
  { proposers: 4, cap: milliseconds(20) },
];

const seedOf = (random: Random): number => random.integer(1, 1_000_000);

function endless(
  duel: Parameters<typeof beginning>[0] & { readonly proposers: number; readonly apart: number },
  cap: Duration,
): Finding {
  return {
    sentence: `${duel.proposers} rivals who propose ${formatDuration(duel.apart)} apart, and all follow the rule, still refuse each other after 40 seconds. The cap is ${formatDuration(cap)}. What could make their waits differ, also when they have reached the cap?`,
    counterexample: beginning(duel, milliseconds(150)),
  };
}
