import * as fc from "fast-check";
import { expect, test } from "vitest";
import {
  Adviser,
  boardPlayback,
  choicesIn,
  deliver,
  possibleMoves,
  runOf,
} from "../../../src/tools/board/index.ts";
import { allLevels, level, levelNumbered } from "../../../src/course/levels/index.ts";
import { take } from "../../../src/tools/board/run.ts";
import { enabledActions } from "../../../src/engine/check/index.ts";
import { always } from "../../support/always.ts";
import { randomModel } from "../../engine/check/random-model.ts";
import { play, solutions } from "../../course/levels/solutions.ts";

const { model } = await levelNumbered(4).load();

test("choicesIn offers every enabled action of a random model, and boardPlayback draws it", async () => {
  await always(
    fc.property(randomModel, fc.array(fc.nat(), { maxLength: 8 }), (random, picks) => {
      let run = runOf(random);
      for (const pick of picks) {
        const enabled = enabledActions(random, run.state);
        if (run.broken || enabled.length === 0) break;
        const { broadcasts, atNodes, others } = choicesIn(run);
        expect([
          ...broadcasts.flatMap((one) => one.receivers.flatMap((to) => deliver(run, one, [to], false))),
          ...atNodes.flatMap(({ move }) => (move.length === 1 ? move : [])),
          ...others.map(({ action }) => action),
        ]).toEqual(expect.arrayContaining([...enabled]));
        run = take(run, enabled[pick % enabled.length]!);
      }
      expect(boardPlayback(run).situations).toHaveLength(run.steps.length + 1);
    }),
    60,
  );
});

test("deliver brings back the replies only if asked to, and leaves the next broadcast in flight", () => {
  const { run } = play(model, [["Bandra", "Ask"]]);
  const kinds = (withReplies: boolean) =>
    deliver(run, choicesIn(run).broadcasts[0]!, [0, 1], withReplies).map(
      (action) => Object(action).message.kind,
    );
  expect(kinds(false)).toEqual(["prepare", "prepare"]);
  expect(kinds(true)).toEqual(["prepare", "prepare", "promise", "promise"]);
});

test("Adviser names the last position from which a lost game could be won", () => {
  const { moves } = play(model, [
    ...solutions[4]!.slice(0, 2),
    ["Bandra", "to accept", "Bandra", "Kurla"],
    ["Kurla", "Ask"],
  ]);
  expect(new Adviser(model).advise(moves)).toEqual({ kind: "lost", keep: 2 });
});

test.each([null, 7, {}, { kind: "timer", node: 9 }])(
  "possibleMoves stops at the damaged action %j",
  (action) => {
    const { moves } = play(model, solutions[4]!);
    expect(possibleMoves(model, moves.with(2, [action as never]))).toEqual(moves.slice(0, 2));
  },
);

test("possibleMoves drops empty moves, and stops at one that is not a script", () => {
  const { moves } = play(model, solutions[4]!);
  expect(possibleMoves(model, [[], ...moves.toSpliced(2, 0, [])])).toEqual(moves);
  expect(possibleMoves(model, moves.with(2, null as never))).toEqual(moves.slice(0, 2));
});

test("possibleMoves stops before a position whose choices throw", () => {
  const { moves } = play(model, solutions[4]!);
  const step: typeof model.protocol.step = (state, input, context) => {
    if (input.kind === "message" && Object(input.message).kind === "accept") throw new Error("Broken.");
    return model.protocol.step(state, input, context);
  };
  // The second move only sends the accept requests.
  expect(possibleMoves({ ...model, protocol: { ...model.protocol, step } }, moves)).toEqual(
    moves.slice(0, 1),
  );
});

test("Adviser continues the broadcast of the last move", () => {
  const adviser = new Adviser(model);
  const hintAfter = (...senders: readonly string[]) => {
    const accepts = senders.map((name) => [name, "to accept", name] as const);
    return adviser.advise(play(model, [...solutions[4]!.slice(0, 4), ...accepts]).moves);
  };
  expect(hintAfter("Bandra", "Kurla")).toHaveProperty("move.0.from", 1);
  expect(hintAfter("Kurla", "Bandra")).toHaveProperty("move.0.from", 0);
});

test("Adviser throws if the win needs an action that the board does not offer", () => {
  const adviser = new Adviser({
    ...model,
    listeners: [],
    network: { kind: "unordered", loss: 1 },
    invariants: [({ faultsLeft }) => faultsLeft.loss === 1],
  });
  const { moves } = play(model, [["Bandra", "Ask"]]);
  expect(() => adviser.advise(moves)).toThrow(/the board does not offer: .*"drop"/);
});

test("level rejects an unknown number", async () => {
  await expect(level(allLevels.length + 1)).rejects.toThrow(
    `Unknown level ${allLevels.length + 1}; expected a number from 1 to ${allLevels.length}.`,
  );
});
