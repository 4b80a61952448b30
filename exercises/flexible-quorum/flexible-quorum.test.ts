import { assertPasses } from "paxoslab/study";
import { expect, test } from "vitest";
import {
  areSafe,
  cheapest,
  findGap,
  isAvailable,
  grid,
  smallestPhase2,
  tolerates,
} from "#exercise/flexible-quorum/flexible-quorum.ts";

// The acceptors 0 1 2 are the top row, and 3 4 5 the bottom row.
const rows = [
  [0, 1, 2],
  [3, 4, 5],
];
const columns = [
  [0, 3],
  [1, 4],
  [2, 5],
];

test("if phase 1 asks four of five acceptors, two are enough for phase 2", () => {
  expect(smallestPhase2(5, 4)).toBe(2);
  expect(areSafe(5, { phase1: 4, phase2: 2 })).toBe(true);
  expect(areSafe(5, { phase1: 4, phase2: 1 })).toBe(false);
});

test("a grid has rows for phase 1 and columns for phase 2", () => {
  expect(grid(2, 3)).toMatchObject({ phase1: rows, phase2: columns });
});

test("rows intersect columns, but not other rows", () => {
  expect(findGap({ phase1: rows, phase2: columns })).toBeNull();
  expect(findGap({ phase1: rows, phase2: rows })).not.toBeNull();
});

test("two crashes can block both rows, though not every two do", () => {
  expect(isAvailable(rows, [0, 1])).toBe(true);
  expect(isAvailable(rows, [0, 3])).toBe(false);
  expect(tolerates(rows)).toBe(1);
});

test("five acceptors can meet a modest target, but not an ambitious one", () => {
  expect(cheapest(5, { steady: 2, takeover: 1 })).toMatchObject({ phase1: 4, phase2: 2 });
  expect(cheapest(5, { steady: 3, takeover: 2 })).toBeNull();
});

test(
  "passes the judge",
  () => assertPasses("#exercise/flexible-quorum/flexible-quorum.ts", import.meta.url),
  120_000,
);
