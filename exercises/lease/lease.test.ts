import { majority } from "paxoslab/core";
import { assertPasses } from "paxoslab/study";
import { expect, test } from "vitest";
import { mustRefuse, leaseFrom, leaseLength, leaseUntil } from "#exercise/lease/lease.ts";

const terms = { timeout: 100_000, clockDrift: 0.1 };

test("until its timeout expires, a follower refuses every candidate but its leader", () => {
  const role = { kind: "following", leader: { round: 5, node: 1 }, isTimerRunning: true } as const;

  expect(mustRefuse(role, 2)).toBe(true);
  expect(mustRefuse(role, 1)).toBe(false);
});

test("a slow reply does not extend the lease", () => {
  expect(leaseFrom(1_000, 81_000)).toBe(leaseFrom(1_000, 2_000));
});

test("with 10 % drift, a timeout of 100 ms allows a lease of about 81.8 ms", () => {
  expect(leaseLength(terms)).toBeGreaterThanOrEqual(81_816);
  expect(leaseLength(terms)).toBeLessThanOrEqual(81_818);
});

test("the lease counts from the latest heartbeat that a majority has answered", () => {
  const answers = [
    { node: 0, sentAt: 30_000, answeredAt: 30_000 },
    { node: 1, sentAt: 20_000, answeredAt: 25_000 },
    { node: 2, sentAt: 10_000, answeredAt: 40_000 },
  ];

  expect(leaseUntil(answers, majority([0, 1, 2]), terms)).toBe(20_000 + leaseLength(terms));
  expect(leaseUntil(answers.slice(0, 1), majority([0, 1, 2]), terms)).toBeNull();
});

test("passes the judge", () => assertPasses("#exercise/lease/lease.ts", import.meta.url), 120_000);
