import { expect, it } from "vitest";
import { runOf } from "../../../src/tools/board/index.ts";
import { levelNumbered } from "../../../src/course/levels/index.ts";
import { scriptOf } from "../../../src/tools/board/run.ts";
import { createRandom } from "../../../src/protocols/core/index.ts";
import { randomGame } from "./random-games.ts";

it("runOf gives the run of a fresh model, whichever games it has replayed before", async () => {
  const { model } = await levelNumbered(5).load();
  const random = createRandom(1);
  let script = scriptOf(runOf(model)).slice(0, 0);
  for (let game = 0; game < 12; game++) {
    const kept = script.slice(0, random.integer(0, script.length));
    script = scriptOf(randomGame(runOf(model, kept), random)).slice(model.startAfter?.length ?? 0);
    for (const part of [script, kept, []]) expect(runOf(model, part)).toEqual(runOf({ ...model }, part));
  }
});
