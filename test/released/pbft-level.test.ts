import { expect, test } from "vitest";
import { positionsAlong, progressIn } from "../../src/course/games/index.ts";
import { gameLevelNumbered } from "../../src/course/levels/index.ts";
import { enabledActions } from "../../src/engine/check/index.ts";
import type { PbftSheet } from "../../src/figures/sheet/index.ts";
import { createRandom } from "../../src/protocols/core/index.ts";
import { hasNoEffect, runOf, take } from "../../src/tools/board/run.ts";
import { smallQuorums } from "./pbft-level.ts";

test("every game saved in level 13 opens with the same votes and executions, and is won if it was", async () => {
  const [game, model] = [await gameLevelNumbered(13)!.load(), smallQuorums()];
  const ends = new Set();
  for (let seed = 1; seed <= 60; seed++) {
    const [random, moves] = [createRandom(seed), [] as unknown[][]];
    let run = runOf(model);
    // The board saved no move that had no effect.
    const effective = () =>
      enabledActions(model, run.state).filter((one) => !hasNoEffect(take(run, one).steps.at(-1)!));
    for (let actions = effective(); actions.length > 0 && run.broken === null; actions = effective()) {
      const action = random.pick(actions);
      run = take(run, action);
      moves.push([JSON.parse(JSON.stringify(action))]);
      const seen = run.steps.flatMap(({ outcome }) => outcome.seen);
      const nodesThat = (pattern: RegExp) =>
        [1, 2, 3].filter((row) =>
          seen.some(({ node, event }) => node === row && pattern.test(JSON.stringify(event))),
        );
      const { round, taps } = progressIn(game, moves);
      const positions = positionsAlong(round.start, taps);
      const { columns } = positions.at(-1)!.sheet() as PbftSheet;
      expect(
        {
          taps: positions.length - 1,
          voters: [1, 2, 3].filter((row) => columns.some(({ boxes }) => boxes[row]!.prepare.isSent)),
          executors: columns.map(({ boxes }) => [1, 2, 3].filter((row) => boxes[row]!.hasExecuted)),
          isWon: positions.at(-1)!.ending?.kind === "won",
        },
        `seed ${seed}`,
      ).toEqual({
        taps: taps.length,
        voters: nodesThat(/^\{"kind":"send".*"kind":"prepare"/),
        executors: [nodesThat(/^\{"kind":"decide".*drains/), nodesThat(/^\{"kind":"decide".*pumps/)],
        isWon: run.broken !== null,
      });
    }
    ends.add(run.broken !== null);
  }
  expect(ends).toEqual(new Set([true, false]));
});
