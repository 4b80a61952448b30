import { assertPasses } from "paxoslab/study";
import { expect, test } from "vitest";
import {
  believed,
  findSplit,
  findStall,
  smallestQuorum,
  smallestWeakQuorum,
  maxFaults,
  supporters,
} from "#exercise/byzantine-quorum/byzantine-quorum.ts";

const majoritiesOfThree = [
  [0, 1],
  [0, 2],
  [1, 2],
];

test("it takes four nodes to tolerate one faulty node", () => {
  expect(maxFaults(3)).toBe(0);
  expect(maxFaults(4)).toBe(1);
});

test("with one faulty node, it takes two witnesses, and a quorum depends on the number of nodes", () => {
  expect(smallestWeakQuorum(1)).toBe(2);
  expect(smallestQuorum(3, 1)).toBeNull();
  expect(smallestQuorum(4, 1)).toBe(3);
  expect(smallestQuorum(5, 1)).toBe(4);
});

test("one liar can split the majorities of three nodes", () => {
  expect(findSplit(majoritiesOfThree, 1)?.liars).toHaveLength(1);
});

test("it takes two silent nodes to block the majorities of three", () => {
  expect(findStall(3, majoritiesOfThree, 1)).toBeNull();
  expect(findStall(3, majoritiesOfThree, 2)).toHaveLength(2);
});

test("a node that votes twice counts once", () => {
  const votes = [
    { sender: 3, digest: "pumps" },
    { sender: 3, digest: "pumps" },
    { sender: 2, digest: "drains" },
    { sender: 1, digest: "drains" },
  ];

  expect(supporters(votes, "pumps")).toEqual([3]);
  expect(believed(votes, 2)).toBe("drains");
});

test(
  "passes the judge",
  () => assertPasses("#exercise/byzantine-quorum/byzantine-quorum.ts", import.meta.url),
  120_000,
);
