import { assertPasses } from "paxoslab/study";
import { expect, test } from "vitest";
import { crashesTolerated, findDisjoint, majoritySize, mustMeet } from "#exercise/quorum/quorum.ts";

test("a majority of four nodes is three, and so is a majority of five", () => {
  expect(majoritySize(4)).toBe(3);
  expect(majoritySize(5)).toBe(3);
});

test("four nodes tolerate only one crash", () => {
  expect(crashesTolerated(4)).toBe(1);
});

test("among five nodes, any two intersect any four, but not any three", () => {
  expect(mustMeet(2, 4, 5)).toBe(true);
  expect(mustMeet(2, 3, 5)).toBe(false);
});

test("the only disjoint pair is found", () => {
  expect(findDisjoint([[0, 1], [2]], [[1, 2], [0]])).toMatchObject({ phase1: [2], phase2: [0] });
});

test("two quorums of the same phase may be disjoint", () => {
  expect(findDisjoint([[0, 1]], [[0], [1]])).toBeNull();
});

test("passes the judge", () => assertPasses("#exercise/quorum/quorum.ts", import.meta.url), 120_000);
