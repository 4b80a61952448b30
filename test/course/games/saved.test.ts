import { expect, test } from "vitest";
import { movesOf, positionsAlong, progressIn } from "../../../src/course/games/index.ts";
import { equivocation } from "../../../src/course/games/liar/rounds.ts";

const game = equivocation();

test("a saved game names its round and its taps", () => {
  const moves = [[{ kind: "round", id: "four" }], [{ kind: "tap", id: "Kurla drains" }]];
  const progress = progressIn(game, moves);
  expect(positionsAlong(progress.round.start, progress.taps).at(-1)!.caption).toContain(
    "the drains to Kurla",
  );
  expect(movesOf(progress)).toEqual(moves);
});

test.each([...game.rounds, game.former!.round])(
  "a game that is saved in the round $id resumes there",
  (round) => {
    expect(progressIn(game, movesOf({ round, taps: [] })).round).toBe(round);
  },
);

test.each([[[]], [[[]]], [[[{ kind: "round", id: "five" }], [{ kind: "tap", id: "Kurla drains" }]]]])(
  "the moves %j begin the first round",
  (moves) => expect(progressIn(game, moves)).toEqual({ round: game.rounds[0], taps: [] }),
);

test("positionsAlong stops before the first tap that is not offered", () => {
  expect(positionsAlong(game.rounds[0]!.start, ["Kurla drains", "Dadar pumps", "Kurla drains"])).toHaveLength(
    2,
  );
});
