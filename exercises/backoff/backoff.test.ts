import { milliseconds, seconds } from "paxoslab/core";
import { assertPasses } from "paxoslab/study";
import { expect, test } from "vitest";
import { backoff } from "#exercise/backoff/backoff.ts";

const roundTrip = milliseconds(20);

test("a long duel never waits longer than the cap", () => {
  expect(backoff({ attempt: 60, roundTrip, cap: seconds(1) }).max).toBeLessThanOrEqual(seconds(1));
});

test("the bounds are whole microseconds", () => {
  const { min, max } = backoff({ attempt: 3, roundTrip: 333, cap: 12_347 });

  expect([min, max]).toEqual([Math.floor(min), Math.floor(max)]);
});

test("the waits stay random when they have reached the cap", () => {
  const ranges = [10, 11, 12, 13].map((attempt) =>
    backoff({ attempt, roundTrip: milliseconds(2), cap: milliseconds(10) }),
  );

  expect(Math.max(...ranges.map(({ min, max }) => max - min))).toBeGreaterThan(0);
});

test("passes the judge", () => assertPasses("#exercise/backoff/backoff.ts", import.meta.url), 120_000);
