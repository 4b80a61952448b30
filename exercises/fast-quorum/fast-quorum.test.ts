import { assertPasses } from "paxoslab/study";
import { expect, test } from "vitest";
import { areSafe, findGap, smallestFast } from "#exercise/fast-quorum/fast-quorum.ts";

test("among five acceptors, fast quorums need four if phase 1 asks three", () => {
  expect(smallestFast(5, 3)).toBe(4);
});

test("if phase 1 asks all five, three are enough for a fast quorum", () => {
  expect(smallestFast(5, 5)).toBe(3);
});

test("majorities are too small for fast rounds", () => {
  expect(areSafe(5, { phase1: 3, classic: 3, fast: 3 })).toBe(false);
  expect(areSafe(5, { phase1: 3, classic: 3, fast: 4 })).toBe(true);
});

test("three quorums that intersect only in pairs are a gap", () => {
  const gap = findGap({
    phase1: [[0, 1]],
    classic: [[0]],
    fast: [
      [0, 2],
      [1, 2],
    ],
  });

  expect(gap?.kind).toBe("fast");
});

test("a classic and a fast quorum may be disjoint", () => {
  expect(findGap({ phase1: [[0, 1]], classic: [[0]], fast: [[1]] })).toBeNull();
});

test(
  "passes the judge",
  () => assertPasses("#exercise/fast-quorum/fast-quorum.ts", import.meta.url),
  120_000,
);
