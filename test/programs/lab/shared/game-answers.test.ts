import { describe, expect, it } from "vitest";
import type { Playback } from "../../../../src/course/figures/index.ts";
import { player } from "../../../../src/course/player/index.ts";
import { lateCall } from "../../../../src/course/scenarios/index.ts";
import { kurlaAmongTwo } from "../../../../src/course/deprecated/scenarios/paxos/seats.ts";
import { answersIn, choicesFrom, walkThrough } from "../../../../src/programs/lab/client/player/walk.ts";
import { gameCodec } from "../../../../src/programs/lab/shared/game-answers.ts";

/** The game of two questions from lesson 02, with a prefix before its goal and each of its choices. */
function gameWith(prefix: string, questions = 2): Playback {
  const ask = kurlaAmongTwo.ask.slice(0, questions).map(({ on, right, choices = {} }) => ({
    on,
    right: prefix + right,
    choices: Object.fromEntries(Object.entries(choices).map(([label, step]) => [prefix + label, step])),
  }));
  return player(lateCall(), { title: "A game", you: "Kurla", goal: prefix + kurlaAmongTwo.goal, ask })
    .playback;
}

/** The labels of the choices that these answers pick. */
function labelsOf(game: Playback, answers: readonly number[]): readonly string[] {
  const choices = choicesFrom(game, answers);
  return answersIn(game, walkThrough(game, choices), choices).map(({ chosen }) => chosen.choice!);
}

describe("gameCodec", () => {
  const original = gameWith("");
  const allAnswers = [[0], [1], [0, 0], [0, 1], [1, 0], [1, 1]];

  it("restores the same choices after a rewording, even one that reorders them", () => {
    const codec = gameCodec(original);
    const reordered = ["a", "b", "c", "d", "e", "f"].filter((prefix) => {
      const reworded = gameWith(prefix);
      const { id, fromStored } = gameCodec(reworded);
      expect(id).toBe(codec.id);
      for (const answers of allAnswers)
        expect(labelsOf(reworded, fromStored(codec.toStored(answers)))).toEqual(
          labelsOf(original, answers).map((label) => prefix + label),
        );
      return labelsOf(reworded, [0])[0] !== prefix + labelsOf(original, [0])[0];
    });
    expect(reordered).not.toEqual([]);
  });

  it("gives another id to a game with other questions", () => {
    expect(gameCodec(gameWith("", 1)).id).not.toBe(gameCodec(original).id);
  });

  it("drops a stored answer that does not fit, and those after it", () => {
    expect(gameCodec(original).fromStored([7, 0])).toEqual([]);
    expect(gameCodec(original).fromStored([-1])).toEqual([]);
  });
});
