import { assertPasses } from "paxoslab/study";
import { expect, test } from "vitest";
import { compareBallots, nextBallot, parseBallot } from "#exercise/ballots/ballots.ts";

test("round 10 is higher than round 9", () => {
  expect(compareBallots({ round: 10, node: 0 }, { round: 9, node: 0 })).toBeGreaterThan(0);
});

test("within a round, the node decides", () => {
  expect(compareBallots({ round: 3, node: 9 }, { round: 3, node: 10 })).toBeLessThan(0);
});

test("node 1 outbids node 2 with a ballot of its own", () => {
  const next = nextBallot(1, { round: 5, node: 2 });

  expect(next.node).toBe(1);
  expect(next.round).toBeGreaterThan(5);
});

test("a ballot is parsed from its round and its node", () => {
  expect(parseBallot("10_3")).toMatchObject({ round: 10, node: 3 });
});

test("a truncated ballot is rejected", () => {
  expect(() => parseBallot("10_")).toThrow(RangeError);
});

test("passes the judge", () => assertPasses("#exercise/ballots/ballots.ts", import.meta.url), 120_000);
