import { expect, it } from "vitest";
import { ladderOf, rungText } from "../../../src/judge/study/ladder.ts";

const stages = [
  { name: "answers calls", points: 2 },
  { name: "survives restarts", points: 3 },
  { name: "withstands the adversary", points: 5 },
  { name: "is fast", points: 0, isBonus: true as const },
];

it("ladderOf shows each stage's progress and whether its saved run still fails", () => {
  const ladder = ladderOf(
    stages,
    [{ name: "answers calls", outcome: "passed" }],
    [
      { stage: "withstands the adversary", stillFails: true },
      { stage: "answers calls", share: 1 },
      { stage: "survives restarts", share: 0.1 },
      { stage: "survives restarts", share: 0.4 },
    ],
  );
  expect(ladder.map(rungText)).toEqual([
    "✓ answers calls",
    "▸ survives restarts (40%)",
    "· withstands the adversary (the saved run still fails)",
    "· is fast (bonus)",
  ]);
});

it("ladderOf marks every stage as waiting before the first check", () => {
  expect(ladderOf(stages, [], null).map(({ state }) => state)).toEqual(stages.map(() => "waiting"));
});
