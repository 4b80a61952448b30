import { expect, test } from "vitest";
import { captionOf, firstTaps, replayCorrectly, tapsIn } from "../../../src/tools/board/index.ts";
import { levelNumbered } from "../../../src/course/levels/index.ts";
import { play, solutions } from "../../course/levels/solutions.ts";

const { model, bug } = await levelNumbered(4).load();
const ask = ["Bandra", "Ask"] as const;

test("the copies of a broadcast are one move, but are taken back one tap at a time", () => {
  const { moves } = play(model, [ask, ["Bandra", "prepare", "Bandra", "Kurla"]]);
  expect([moves.length, tapsIn(moves).length]).toEqual([2, 3]);
  expect(firstTaps(moves, -1)).toEqual(play(model, [ask, ["Bandra", "prepare", "Bandra"]]).moves);
});

test("the caption of a tap says what the receiver did, and what its reply led to", () => {
  const { run } = play(model, solutions[4]!.slice(0, 2));
  expect(captionOf(run, 2)).toBe(
    "Kurla promises ballot 1:0 (nothing accepted yet). Bandra proposes “drains” at ballot 1:0.",
  );
});

test("the caption includes what a node sends to itself", () => {
  const { run } = play(model, [ask, ["Bandra", "prepare", "Bandra"]]);
  expect(captionOf(run, 2)).toBe("Bandra promises ballot 1:0 (nothing accepted yet).");
});

test("on the correct code, the win in level 4 ends at the accept rule", () => {
  expect(replayCorrectly(play(model, solutions[4]!).run, bug!.correctModel).caption).toBe(
    "Kurla ignores the message: ‘1:0 is below my promise, 1:1.’ With the bug, it accepts “drains” at ballot 1:0.",
  );
});

test("a saved move that has all copies before all replies is one tap", () => {
  const [first, firstReply, second, secondReply] = play(model, solutions[4]!.slice(0, 2)).moves[1]!;
  const saved = [[first!, second!, firstReply!, secondReply!]];
  expect(tapsIn(saved)).toEqual(saved);
});
