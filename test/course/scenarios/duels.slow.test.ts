import { describe, expect, test } from "vitest";
import { majority, milliseconds, seconds, type Script } from "../../../src/protocols/core/index.ts";
import {
  bmcDuel,
  distinguishedProposer,
  drains,
  pumps,
  retryAfterFixedDelay,
  retryImmediately,
  retryWithDoublingDelay,
  retryWithRandomDelay,
  withRandomDelays,
  type DuelOptions,
} from "../../../src/course/scenarios/index.ts";
import { duels } from "../../../src/api/deprecated/scenarios/duels.ts";
import { duelWonBy, endlessDuel } from "../../../src/api/scenarios.ts";
import { seedsUpTo } from "../../../src/course/scenarios/scenario.ts";
import { apply, initialOutcome, type Model } from "../../../src/engine/check/index.ts";
import {
  doublingBackoff,
  fixedBackoff,
  randomisedBackoff,
  singleDecree,
  type SingleDecree,
} from "../../../src/protocols/single-decree/index.ts";
import { play } from "../../../src/engine/sim/index.ts";
import { share } from "./support.ts";

const second = seconds(1);
/** Half a millisecond off the whole ones, so that no two things happen at the very same moment. */
const apart = milliseconds(7.5);
const isUndecided = ({ timeToDecide }: { readonly timeToDecide: number | null }): boolean =>
  timeToDecide === null;
const runDuel = (options: Partial<DuelOptions>) =>
  bmcDuel.run({ apart, untilTime: second, trace: "off", ...options }).summary;

describe("two duelling proposers in a network without jitter", () => {
  test("livelock if both retry immediately", () => {
    const { timeToDecide, rounds } = runDuel({ strategy: retryImmediately });
    expect(timeToDecide).toBeNull();
    expect(rounds).toBeGreaterThan(90);
  });

  test("decide exactly if the fixed retry delay exceeds the offset between their starts", () => {
    for (let gap = 1.5; gap < 18; gap++) {
      for (let wait = 0; wait <= 24; wait++) {
        const { timeToDecide } = runDuel({
          apart: milliseconds(gap),
          strategy: retryAfterFixedDelay(milliseconds(wait)),
          untilTime: seconds(0.5),
        });
        expect(timeToDecide === null, `${gap} ms apart, waiting ${wait} ms`).toBe(wait < gap);
      }
    }
  });

  test("do not livelock if a nack takes as long as a promise, although three proposers do", () => {
    const near = milliseconds(10);
    for (let gap = 0.5; gap < 25; gap++) {
      const duel = { near, strategy: retryImmediately, apart: milliseconds(gap), untilTime: seconds(0.5) };
      expect(runDuel(duel).timeToDecide, `${gap} ms apart`).not.toBeNull();
    }
    expect(runDuel({ near, strategy: retryImmediately, proposers: 3 }).timeToDecide).toBeNull();
  });

  test("decide with exponential backoff, unless its cap is below the offset between their starts", () => {
    const timeWith = (cap?: number) =>
      runDuel({ strategy: retryWithDoublingDelay(milliseconds(1), cap) }).timeToDecide;
    expect(timeWith()).toBeLessThan(milliseconds(200));
    expect(timeWith(milliseconds(7))).toBeNull();
    expect(timeWith(milliseconds(8))).not.toBeNull();
  });

  test("decide with random backoff despite a low cap, and in one round with a leader", () => {
    const strategy = retryWithRandomDelay(milliseconds(1), milliseconds(7));
    expect(share(duels(200, { strategy, apart }), isUndecided)).toBe(0);
    expect(runDuel({ strategy: distinguishedProposer() })).toMatchObject({
      rounds: 1,
      timeToDecide: milliseconds(31),
    });
  });
});

describe("bmcDuel under other conditions", () => {
  test("network jitter ends the livelock of a fixed retry delay", () => {
    const strategy = retryAfterFixedDelay(milliseconds(5));
    const undecided = (jitter: number): number =>
      share(duels(100, { strategy, apart, jitter, untilTime: second }), isUndecided);
    expect(undecided(0)).toBe(1);
    expect(undecided(0.5)).toBe(0);
  });

  test("five proposers mostly stay undecided if random backoff is capped below a round trip", () => {
    const strategy = withRandomDelays(retryWithDoublingDelay(milliseconds(2), milliseconds(10)));
    const crowd = { proposers: 5, untilTime: seconds(0.5) };
    expect(share(duels(50, { ...crowd, strategy }), isUndecided)).toBeGreaterThan(0.5);
    expect(share(duels(50, { ...crowd, strategy: retryWithRandomDelay(milliseconds(2)) }), isUndecided)).toBe(
      0,
    );
  });

  test("a dead leader costs a timeout, and little more", () => {
    const strategy = distinguishedProposer(milliseconds(80));
    const [alive, dead] = [runDuel({ strategy }), runDuel({ strategy, deaths: [{ node: 0, at: 0 }] })];
    const price = (dead.timeToDecide ?? Infinity) - (alive.timeToDecide ?? 0);
    expect(price).toBeGreaterThanOrEqual(milliseconds(80));
    expect(price).toBeLessThan(milliseconds(100));
  });

  test("no duel ever breaks agreement", () => {
    const duel = { proposers: 4, strategy: retryImmediately, jitter: 0.5, untilTime: second };
    for (const seed of seedsUpTo(20)) expect(bmcDuel.run({ ...duel, seed }).run.violation).toBeNull();
  });
});

test("bmcDuel rejects invalid options", () => {
  expect(() => bmcDuel.run({ proposers: 6 })).toThrowErrorMatchingInlineSnapshot(
    `[RangeError: proposers must be a whole number from 1 to 5; got 6.]`,
  );
  expect(() => bmcDuel.run({ jitter: 2 })).toThrow("from 0 to 1; got 2.");
  expect(() => bmcDuel.run({ apart: 0.5 })).toThrowErrorMatchingInlineSnapshot(
    `[RangeError: apart must be a whole number of microseconds, such as milliseconds(5); got 0.5.]`,
  );
  expect(() => bmcDuel.run({ untilTime: Infinity })).toThrow("untilTime must be finite");
  expect(() => bmcDuel.run({ deaths: [{ node: 2, at: 0 }] })).toThrowErrorMatchingInlineSnapshot(
    `[RangeError: A node in deaths must be a proposer, from 0 to 1; got 2.]`,
  );
});

type Duel = SingleDecree<string>;

const policies = {
  "at once": fixedBackoff({ first: 0 }),
  doubling: doublingBackoff({ first: 1 }),
  dice: randomisedBackoff(),
};

/** Bandra and Kurla propose; the acceptors are other nodes. */
const model = (acceptors: readonly number[], retry = policies.dice): Model<Duel> => ({
  protocol: singleDecree<string>({ quorums: majority(acceptors), learners: [2], retry }),
  nodes: 2 + acceptors.length,
  requests: [
    { node: 0, request: { kind: "propose", value: drains } },
    { node: 1, request: { kind: "propose", value: pumps } },
  ],
});

const after = (script: Script<Duel>, question: Model<Duel>) =>
  script.reduce((state, action) => apply(question, state, action).state, initialOutcome(question).state);

/** What matters of a state: its rounds counted from `round` on; how often somebody tried moves timers only. */
const relative = (state: unknown, round: number): unknown =>
  JSON.parse(
    JSON.stringify(state, (key, value: unknown) =>
      key === "round" ? Number(value) - round : key === "attempt" ? "any" : value,
    ),
  );

describe.each([[[2]], [[2, 3, 4]]])("endlessDuel with the acceptors %j", (acceptors) => {
  test.each(Object.entries(policies))(
    "returns to an equivalent state after each cycle, with the retry policy: %s",
    (_, retry) => {
      const [first, second, tenth] = [0, 1, 10].map((laps) =>
        relative(after(endlessDuel(laps, acceptors), model(acceptors, retry)), 2 * laps),
      );
      expect(second).toEqual(first);
      expect(tenth).toEqual(first);
    },
  );

  test("is fair: in each cycle both timers fire and all earlier messages are delivered", () => {
    const cycles = (count: number) => endlessDuel(count, acceptors);
    const lap = cycles(1).slice(cycles(0).length);
    expect(lap.filter(({ kind }) => kind === "timer")).toHaveLength(2);
    const question = model(acceptors);
    expect(after(cycles(0), question).inFlight).toHaveLength(acceptors.length);
    const [before, then] = [after(cycles(3), question), after(cycles(4), question)];
    expect(then.inFlight.filter((letter) => before.inFlight.includes(letter))).toEqual([]);
  });

  test("decides nothing in 50 cycles, after which either value can still be chosen", () => {
    const { protocol } = model(acceptors);
    const decisions = (script: Script<Duel>) =>
      play({ protocol, nodes: 2 + acceptors.length, script }).decisions.map(({ decision }) => decision.value);
    expect(decisions(endlessDuel(50, acceptors))).toEqual([]);
    expect(decisions(duelWonBy("Bandra", 50, acceptors))).toEqual([drains]);
    expect(decisions(duelWonBy("Kurla", 50, acceptors))).toEqual([pumps]);
  });
});
