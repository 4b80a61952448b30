import { readFileSync } from "node:fs";
import { describe, expect, test } from "vitest";
import {
  Adviser,
  choicesIn,
  deliver,
  levels,
  replayCorrectly,
  runOf,
} from "../../../src/course/board/index.ts";
import { scriptOf } from "../../../src/course/board/run.ts";
import { playIn } from "../../../src/course/verify/index.ts";
import { explore } from "../../../src/engine/check/index.ts";
import { createRandom, type ProtocolTypes, type Script } from "../../../src/protocols/core/index.ts";
import { naiveExplorer } from "../../engine/check/naive.ts";
import { play, solutions } from "./solutions.ts";

describe.each(levels)("level $number", async ({ number, lesson, par, load }) => {
  const { model, bug } = await load();

  test("can be won in par, and the simulator confirms the violation", () => {
    const { moves, run } = play(model, solutions[number]!);
    expect(moves).toHaveLength(par);
    expect(playIn(model, scriptOf(run)).violation!.property).toBe(run.broken!.property);
  });

  test("is shown in its lesson's notebook", () => {
    const notebook = readFileSync(new URL(`../../../notebooks/${lesson}.ipynb`, import.meta.url), "utf8");
    expect(notebook).toContain(`show(await level(${number}))`);
  });

  test("Adviser leads to a win after random moves, and naive search finds no win where it says lost", () => {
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
      if (first?.kind === "lost") {
        const naive = naiveExplorer({ ...model, startAfter: scriptOf(now()) }, { states: 300 });
        while (naive.advance(100));
        expect(naive.report().violation).toBeNull();
        moves.length = first.keep;
      }
      while (now().broken === null) {
        const advice = adviser.advise(moves);
        expect.assert(advice.kind === "winnable" && moves.length < 30);
        moves.push(advice.move);
      }
    }
  });

  if (number < 3) return;

  test("has no violation once its bug is fixed", () => {
    expect(explore(bug!.correctModel)).toMatchObject({ ended: "exhausted", violation: null });
  });

  test("replayCorrectly ends by explaining how the correct protocol's step differs", () => {
    const { situations } = replayCorrectly(play(model, solutions[number]!).run, bug!.correctModel);
    expect(situations.at(-1)!.reveal!.text).not.toContain(situations.at(-2)!.moves[0]!.text);
  });
});
