import { expect, test } from "vitest";
import { drawSteps } from "../../../src/figures/space-time/by-steps.ts";
import type { Move } from "../../../src/figures/playback/data.ts";
import { textWidth } from "../../../src/figures/space-time/svg.ts";
import { player } from "../../../src/figures/player/index.ts";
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
  const { names, parts } = drawSteps({ playback, moves, isAsking: false, step: 2, answered: undefined }, 600);
  const lanes = parts.join("");
  expect(lanes.match(/data-step=/g)).toHaveLength(moves.length);
  for (const svg of [names, lanes]) expect(svg).toContain("&#60;img");
  expect(names + lanes).not.toContain("<img");
});

test("drawSteps keeps a decision's label clear of the caption “too late”", () => {
  const { playback } = player(calm(), { title: "Calm" });
  const lane = playback.lanes.length - 1;
  const plain: Move = { kind: "timer", lane, text: "", to: 0 };
  const mark = "decides got a token";
  // The first label takes the room above the last lane, so the second goes below it, where the caption is.
  const moves: Move[] = [plain, { ...plain, mark: `first ${mark}`, isTooLate: true }, { ...plain, mark }];
  const { parts } = drawSteps({ playback, moves, isAsking: false, step: 3, answered: undefined }, 600);
  const extentOf = (words: string) => {
    const [, x, y, anchor] = new RegExp(`x="([\\d.]+)" y="([\\d.]+)" text-anchor="(\\w+)">${words}<`).exec(
      parts.join(""),
    )!;
    const width = textWidth(words, 11.8);
    const left = Number(x) - (width * ["start", "middle", "end"].indexOf(anchor!)) / 2;
    return { left, right: left + width, y };
  };
  const [caption, label] = [extentOf("too late"), extentOf(mark)];
  expect(label.y).toBe(caption.y);
  expect(label.left).toBeGreaterThan(caption.right);
});
