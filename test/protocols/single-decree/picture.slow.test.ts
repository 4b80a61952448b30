import { expect, test } from "vitest";
import { solutions, type WrittenMove } from "../../course/levels/solutions.ts";
import { brokenPromise } from "../../released/paxos-levels.ts";
import { A, B, K, pictured, picturedIn } from "../pictured.ts";

test.each<[string, number, WrittenMove[]]>([
  ["1:0 is below my promise, 1:1.", 4, [...solutions[4]!.slice(0, 4), [B, "to accept", K]]],
  [
    "I already have enough promises for 1:0.",
    4,
    [
      [B, "Ask"],
      [B, "prepare", B, K, A],
    ],
  ],
  [
    "I am no longer working on ballot 1:0.",
    5,
    [
      [B, "Ask"],
      [B, "Reboot"],
      [B, "prepare", K],
    ],
  ],
  ["That is for ballot 1:0, and I am at 2:0.", 6, solutions[6]!.slice(0, 3)],
])("a node explains its refusal: %s", async (reason, level, moves) => {
  expect((await pictured(level, moves, "correct")).reason).toBe(reason);
});

test("a promise is drawn in memory only if it is not on disk", async () => {
  const moves = solutions[5]!.slice(0, 4);
  expect((await pictured(5, moves)).cardOf(A).memory).toEqual([["promised", { badge: "1:1" }]]);
  expect((await pictured(5, moves, "correct")).cardOf(A).memory).toEqual([]);
});

test("a proposer shows the highest vote reported so far", () => {
  const { cardOf } = picturedIn(brokenPromise(), [
    [B, "Ask"],
    [B, "prepare", B, K],
    [B, "to accept", B],
    [K, "Ask"],
    [K, "prepare", B],
  ]);
  expect(Object.fromEntries(cardOf(K).memory)).toEqual({
    promises: { tally: [{ name: B }], needed: 2 },
    "highest vote": { token: "drains", at: "1:0" },
  });
});

test("votes in different ballots do not add up on a meter", async () => {
  const { meters } = await pictured(
    3,
    [
      [B, "to accept", B],
      [K, "Ask"],
      [K, "prepare", B, K],
      [K, "to accept", K],
    ],
    "correct",
  );
  expect(meters[0]).toEqual({
    subject: { token: "drains", at: "1:1" },
    status: "votes",
    glyphs: [{ tally: [{ name: K, value: "drains" }], needed: 2 }],
    isFull: false,
  });
});

test.each([3, 4, 5, 6, 7])("the winning move of level %i fills the second meter", async (level) => {
  const full = async (moves: WrittenMove[]) =>
    (await pictured(level, moves)).meters.filter(({ isFull }) => isFull);
  expect(await full(solutions[level]!.slice(0, -1))).toHaveLength(1);
  expect(await full(solutions[level]!)).toHaveLength(2);
});
