import { describe, expect, test } from "vitest";
import { milliseconds, seconds } from "../../../src/protocols/core/index.ts";
import {
  bmcDuel,
  distinguishedProposer,
  retryAfterFixedDelay,
  retryImmediately,
  retryWithDoublingDelay,
  type DuelOptions,
} from "../../../src/course/scenarios/index.ts";
import { seedsUpTo } from "../../../src/course/scenarios/scenario.ts";

const second = seconds(1);
/** Half a millisecond off the whole ones, so that no two things happen at the very same moment. */
const apart = milliseconds(7.5);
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
});

describe("bmcDuel under other conditions", () => {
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
