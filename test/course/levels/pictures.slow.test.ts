import { beforeAll, describe, expect, test } from "vitest";
import { metersOf, runOf } from "../../../src/tools/board/index.ts";
import { levels } from "../../../src/course/levels/index.ts";
import { refusalIn } from "../../../src/tools/board/playback.ts";
import { nameIn } from "../../../src/figures/words.ts";
import { isFaultyState } from "../../../src/protocols/byzantine/index.ts";
import { createRandom, namesOf } from "../../../src/protocols/core/index.ts";
import { pictureOf, randomGame, type Run } from "../../tools/board/random-games.ts";
import { play, solutions } from "./solutions.ts";

/** Calls the picture directly, because the stage would hide an exception behind its fallback. */
function draw({ model, steps }: Run): void {
  const [picture, name] = [pictureOf(model)!, nameIn(namesOf(model))];
  for (const { nodes, inFlight } of [steps[0]!.before, ...steps.map(({ outcome }) => outcome.state)]) {
    for (const { message } of inFlight) picture.face(message, name);
    for (const [self, { state, disk }] of nodes.entries()) {
      if (isFaultyState(state)) continue;
      picture.disk(disk, self, name);
      if (state === null) continue;
      if (picture.durable) picture.disk(picture.durable(state), self, name);
      picture.memory(state, self, name);
      picture.role?.(state, self, name);
      picture.isLeader?.(state, self);
      for (const { from, to, message } of inFlight)
        if (to === self) picture.obstacles?.({ state, message, from, self }, name);
    }
  }
}

describe.each(levels)("the picture of level $number", ({ number, load }) => {
  const games: Run[] = [];

  beforeAll(async () => {
    const { model, bug } = await load();
    const random = createRandom(number);
    const { run: won, moves } = play(model, solutions[number]!);
    const fresh = [model, bug?.correctModel ?? model].flatMap((one) =>
      Array.from({ length: 8 }, () => runOf(one)),
    );
    // Random games seldom win, so some start part of the way through the solution.
    const advanced = moves.map((_, count) => runOf(model, moves.slice(0, count).flat()));
    games.push(won, ...[...fresh, ...advanced].map((start) => randomGame(start, random)));
  });

  test("describes the reason for at least 95% of refusals", () => {
    const refusals = games.flatMap((run) => run.steps.flatMap((_, index) => refusalIn(run, index) ?? []));
    const described = refusals.filter(({ reason, isClue }) => reason !== undefined && !isClue);
    expect(described.length / refusals.length).toBeGreaterThanOrEqual(0.95);
  });

  test("draws every state and message without throwing", () => {
    for (const run of games) expect(() => draw(run)).not.toThrow();
  });

  test("has two full meters exactly when the level is won", () => {
    for (const run of games)
      for (let count = 0; count <= run.steps.length; count++) {
        const earlier = {
          ...run,
          steps: run.steps.slice(0, count),
          state: run.steps[count]?.before ?? run.state,
        };
        const full = metersOf(earlier).filter(({ isFull }) => isFull);
        expect(full.length >= 2).toBe(count === run.steps.length && run.broken !== null);
      }
  });
});
