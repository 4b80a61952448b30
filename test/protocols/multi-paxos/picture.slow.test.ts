import { expect, test } from "vitest";
import { solutions, type WrittenMove } from "../../course/levels/solutions.ts";
import { A, B, K, pictured } from "../pictured.ts";

const win = solutions[8]!;

test.each<[string, WrittenMove[]]>([
  ["My entry in slot 0 is from ballot 1:0, not 2:1.", win],
  ["I have no entry in slot 0.", win.slice(1)],
  ["1:0 is below my promise, 2:1.", [...win.slice(0, 3), [B, "to accept", A]]],
  [
    "I already know that slot 0 is chosen.",
    [
      [B, "Ask"],
      [B, "to accept", K, A],
    ],
  ],
])("a node explains its refusal: %s", async (reason, moves) => {
  expect((await pictured(8, moves, "correct")).reason).toBe(reason);
});

test("a short log is padded to two slots", async () => {
  const { cardOf } = await pictured(8, [[B, "Ask"]]);
  expect(cardOf(B).disk).toContainEqual([
    "log",
    { log: [{ term: "1:0", value: "drains" }, null], firstIndex: 0, isZeroBased: true },
  ]);
});

test("two commands fill both meters only if they are applied in the same slot", async () => {
  const full = async (moves: WrittenMove[]) =>
    (await pictured(8, moves)).meters.filter(({ isFull }) => isFull).map(({ subject }) => subject);
  expect(await full(win)).toEqual([
    { token: "drains", at: "slot 0" },
    { token: "pumps", at: "slot 0" },
  ]);
  expect(await full([[B, "Ask"], [B, "to accept", A], [B, "chosen", A], ...win.slice(1, 5)])).toEqual([
    { token: "pumps", at: "slot 1" },
  ]);
});
