import * as fc from "fast-check";
import { number, object } from "valibot";
import { milliseconds, nodes, type TimerSpan } from "../../../protocols/core/index.ts";
import { exerciseOfFunctions } from "../../core/exercise.ts";
import { generated } from "../../core/generated.ts";
import { endsOnSlowNetwork, endsWithConstantLatency, isQuick } from "./duels.ts";
import { mutants, type BackoffModule, type Refusal } from "./mutants.ts";

/** Odd numbers leave fractions when they are divided, and an hour has more microseconds than 31 bits can count. */
const roundTrips = [20_000, 333, 1, 2, 3, 20_003, 3_000_000];
const caps = [1_280_000, 12_347, 1, 2, 3, 1_009, 20_000, 3_600_000_000];

const settings: readonly Omit<Refusal, "attempt">[] = roundTrips.flatMap((roundTrip) =>
  caps.map((cap) => ({ roundTrip, cap })),
);

const attempts = [
  ...nodes(12).map((nth) => nth + 1),
  20,
  31,
  32,
  33,
  53,
  60,
  63,
  64,
  65,
  101,
  1_024,
  1_025,
  2_000,
];

/** An input refers to one of `settings` by index. The index one past the end refers to an extra setting that the seed chooses. */
const ranges = generated<BackoffModule, { setting: number; attempt: number }, typeof settings>({
  labels(random) {
    // With a prime, the same divisions leave a remainder for every seed.
    const roundTrip = 20_000 * random.pick([17, 19, 23]);
    return [...settings, { roundTrip, cap: 64 * roundTrip }];
  },
  examples: nodes(settings.length).flatMap((setting) => attempts.map((attempt) => ({ setting, attempt }))),
  inputs: fc.record({
    setting: fc.nat(settings.length),
    attempt: fc.oneof(fc.integer({ min: 1, max: 70 }), fc.integer({ min: 1, max: 2_000 })),
  }),
  count: 300,
  faults: { backoff: "range" },
  play(module, { setting, attempt }, trial, chosen) {
    const { roundTrip, cap } = chosen[setting]!;
    const range = module.backoff({ attempt, roundTrip, cap });
    const problem = problemOf(range, cap);
    trial.check("range", problem === null, () => ({
      sentence: `After attempt ${attempt}, with a round trip of ${roundTrip} µs and a cap of ${cap} µs, the range is ${range.min} to ${range.max} µs, ${problem}.`,
      expected: `any whole numbers with 0 ≤ min ≤ max ≤ ${cap}`,
    }));
  },
});

function problemOf({ min, max }: TimerSpan, cap: number): string | null {
  if (!Number.isInteger(min) || !Number.isInteger(max)) return "but a timer needs whole microseconds";
  if (min < 0 || max < 0) return "but a wait cannot be negative";
  if (max < min) return "so its minimum is above its maximum";
  return max > cap ? "which exceeds the cap" : null;
}

export const exercise = exerciseOfFunctions<BackoffModule>("backoff", {
  answers: { backoff: object({ min: number(), max: number() }) },
  points: 10,
  cases: [
    {
      name: "returns a valid range within the cap, for every attempt",
      points: 2,
      needs: [
        "ends every duel when latency is constant",
        "ends every duel when a phase",
        "ends half of the duels",
      ],
      hint: 3,
      why: "A duel can last for any number of ballots, and each nack needs a wait that the timer accepts and the cap allows.",
      run: ranges("range"),
    },
    {
      name: "ends every duel when latency is constant",
      points: 3,
      hint: 1,
      why: "Under a low cap, proposers that follow the same rule can stay in step unless randomness separates them. Such a livelock is safe, but no value is ever chosen.",
      run: endsWithConstantLatency,
    },
    {
      name: "ends every duel when a phase takes twenty times as long as expected",
      points: 2,
      needs: ["returns a valid range", "ends every duel when latency is constant"],
      hint: 2,
      why: "A proposer is not told that the network has become slow, so its waits have to adapt to the real latency by themselves.",
      run: endsOnSlowNetwork,
    },
    {
      name: "ends half of the duels within twice the median time of the reference",
      points: 2,
      needs: ["returns a valid range", "ends every duel when latency is constant"],
      hint: 2,
      why: "A proposer that retries too early preempts the others again, and one that retries too late leaves the system idle.",
      run: isQuick({
        "With 2 proposers": { proposers: 2, jitter: 0.1 },
        "With 3 proposers": { proposers: 3, jitter: 0.1 },
        "With 5 proposers": { proposers: 5, jitter: 0.1 },
      }),
    },
    {
      name: "recovers as quickly when the other proposer crashes",
      points: 1,
      needs: ["ends every duel when latency is constant"],
      hint: 2,
      why: "A proposer backs off so that its rival can finish. If the rival has crashed, the whole wait is lost time.",
      run: isQuick({
        "When the rival crashes after preempting the first proposer": {
          apart: milliseconds(15),
          deaths: [{ node: 1, at: milliseconds(20) }],
        },
      }),
    },
  ],
  mutants,
  lessonFunctions: {
    stepBack: {
      build: (stepBack: (attempt: number, roundTrip: number, cap: number) => TimerSpan) => ({
        backoff: ({ attempt, roundTrip, cap }) => stepBack(attempt, roundTrip, cap),
      }),
    },
  },
});
