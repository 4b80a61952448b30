import { readFileSync } from "node:fs";
import { join } from "node:path";
import { describe, expect, test } from "vitest";
import { Adviser, choicesIn, deliver, replayCorrectly, runOf } from "../../../src/tools/board/index.ts";
import { allLevels, levels } from "../../../src/course/levels/index.ts";
import { hasNoEffect, scriptOf, take } from "../../../src/tools/board/run.ts";
import { playIn } from "../../../src/tools/verify/index.ts";
import { enabledActions, explore, type Model } from "../../../src/engine/check/index.ts";
import { createRandom, type ProtocolTypes, type Script } from "../../../src/protocols/core/index.ts";
import { naiveExplorer } from "../../engine/check/naive.ts";
import { play, solutions } from "./solutions.ts";
import { globIn } from "../../support/glob.ts";

const notebooks = join(import.meta.dirname, "../../../notebooks");

/** A random game that runs out of actions without a violation. */
function lostGame(model: Model<ProtocolTypes>): Script<ProtocolTypes> {
  const random = createRandom(1);
  const start = runOf(model);
  for (let games = 0; games < 100; games++)
    for (let run = start; run.broken === null;) {
      const actions = enabledActions(model, run.state);
      if (actions.length === 0) return scriptOf(run).slice(start.steps.length);
      run = take(run, random.pick(actions));
    }
  throw new Error("Every random game was won.");
}

test.each(allLevels)(
  "level $number is shown in its lesson's notebook, and in no other",
  ({ number, lesson }) => {
    const showing = globIn(notebooks, "*.ipynb").filter((file) =>
      readFileSync(file, "utf8").includes(`show(await level(${number}))`),
    );
    expect(showing).toEqual(lesson === null ? [] : [join(notebooks, `${lesson}.ipynb`)]);
  },
);

describe.each(levels)("level $number", async ({ number, par, load }) => {
  const { model, bug } = await load();

  test("can be won in par, and the simulator confirms the violation", () => {
    const { moves, run } = play(model, solutions[number]!);
    expect(moves).toHaveLength(par);
    expect(playIn(model, scriptOf(run)).violation!.property).toBe(run.broken!.property);
  });

  test("Adviser leads to a win after random moves, one effective tap at a time", () => {
    const adviser = new Adviser(model);
    for (const random of [1, 2, 3].map(createRandom)) {
      const moves: Script<ProtocolTypes>[] = [];
      const now = () => runOf(model, moves.flat());
      for (let count = 0; count < par; count++) {
        const { broadcasts, atNodes } = choicesIn(now());
        const deliveries = broadcasts.map((one) =>
          deliver(now(), one, one.receivers.slice(-random.pick([1, 2, 3])), random.pick([true, false])),
        );
        const options = [...deliveries, ...atNodes.map(({ move }) => move)];
        if (options.length > 0) moves.push(random.pick(options));
      }
      const first = now().broken ? null : adviser.advise(moves);
      if (first?.kind === "lost") moves.length = first.keep;
      for (let run = now(); run.broken === null; run = now()) {
        const hint = adviser.advise(moves);
        expect.assert(hint.kind === "winnable" && moves.length < 30);
        const tap = hint.move[0]!;
        expect(hasNoEffect(take(run, tap).steps.at(-1)!)).toBe(false);
        if (tap.kind === "deliver") expect(hint.move).toEqual(deliver(run, tap, [tap.to], !hint.holdsReply));
        else expect(choicesIn(run).atNodes.map(({ move }) => move)).toContainEqual(hint.move);
        moves.push(hint.move);
      }
    }
  });

  test("Adviser agrees with naive search on the endgames that it can finish, both lost and winnable", () => {
    const adviser = new Adviser(model);
    const games = [play(model, solutions[number]!).moves.flat().slice(0, -1), lostGame(model)];
    const verdicts = new Set<string>();
    for (const game of games)
      for (let length = game.length; length >= 0; length--) {
        const script = game.slice(0, length);
        const naive = naiveExplorer(
          { ...model, startAfter: scriptOf(runOf(model, script)) },
          { states: 100 },
        );
        while (naive.advance(100));
        const { ended, states } = naive.report();
        if (ended === "state limit") break;
        const { kind } = adviser.advise([script]);
        expect(ended).toBe(kind === "lost" ? "exhausted" : "violation");
        if (states > 1) verdicts.add(kind);
      }
    expect(verdicts).toEqual(new Set(["winnable", "lost"]));
  });

  if (number < 3) return;

  test("has no violation once its bug is fixed", () => {
    expect(explore(bug!.correctModel)).toMatchObject({ ended: "exhausted", violation: null });
  });

  test("replayCorrectly ends by explaining how the correct protocol's step differs", () => {
    const { run, caption } = replayCorrectly(play(model, solutions[number]!).run, bug!.correctModel);
    const [correct, wrong] = caption.split(" With the bug, it ");
    expect(run.broken).toBeNull();
    expect(wrong).toBeDefined();
    expect(correct).not.toContain(wrong);
  });
});
