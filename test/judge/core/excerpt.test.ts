import { expect, test } from "vitest";
import { excerptOf } from "../../../src/judge/exercises/project/excerpt.ts";
import type { Move } from "../../../src/figures/player/index.ts";

test("excerptOf keeps the lost write, the faults and the responding server's writes", () => {
  const notable: Record<number, Partial<Move>> = {
    10: { kind: "request" },
    50: { sentIn: 10 },
    120: { kind: "crash", mark: "crashes" },
    150: { text: "Duplicate: a vote", details: { at: 0, state: [] } },
    200: { lane: 2 },
    299: { hears: { from: 2, letter: 0 } },
  };
  const ordinary = { text: "", lane: 0, kind: "message", details: { at: 0, disk: [] } } as const;
  const moves = Array.from({ length: 300 }, (_, step): Move => ({
    to: step + 1,
    ...ordinary,
    ...notable[step],
  }));
  const shown = excerptOf(moves, [50]);
  expect(shown).toEqual(expect.arrayContaining([10, 50, 51, 119, 120, 150, 200, 299]));
  expect(shown.length).toBeLessThan(30);
});
