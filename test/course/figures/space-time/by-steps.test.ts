import { expect, test } from "vitest";
import { drawSteps } from "../../../../src/course/figures/space-time/by-steps.ts";
import { player } from "../../../../src/course/player/index.ts";
import { calm } from "../support/runs.ts";

test("drawSteps draws an element per step, and escapes node names and messages", () => {
  const { playback: run } = player(calm(), { title: "Calm" });
  const markup = '"><img src=x>';
  const playback = {
    ...run,
    lanes: run.lanes.map(() => markup),
    letters: run.letters.map(() => ({ text: markup })),
  };
  const moves = run.situations.flatMap((situation) => situation.moves);
  const { names, lanes } = drawSteps({ playback, moves, isAsking: false, step: 2, answered: undefined }, 600);
  expect(lanes.match(/data-step=/g)).toHaveLength(moves.length);
  for (const svg of [names, lanes]) expect(svg).toContain("&#60;img");
  expect(names + lanes).not.toContain("<img");
});
