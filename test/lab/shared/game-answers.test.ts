import { describe, expect, it } from "vitest";
import type { Playback } from "../../../src/figures/index.ts";
import { player } from "../../../src/figures/player/index.ts";
import { lateCall } from "../../../src/course/scenarios/index.ts";
import { kurlaAmongTwo } from "../../support/fixtures/scenarios/paxos/seats.ts";
import type { CodeCell } from "../../../src/kernel/ipynb/index.ts";
import { gameType } from "../../../src/kernel/ipynb/lesson.ts";
import { answersIn, choicesFrom, walkThrough } from "../../../src/lab/client/player/walk.ts";
import { gameCodec, migrateGameAnswers } from "../../../src/lab/shared/game-answers.ts";
import { written } from "../../lessons/lessons.ts";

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

it("the answers to lesson 02's game, as they were stored before it ran the listing, are the same choices today", () => {
  const { cells } = written.find(({ slug }) => slug === "02-single-decree")!.notebook;
  const [output] = (cells.find(({ id }) => id === "by-hand-witness") as CodeCell).outputs;
  const game = JSON.parse((output as { data: Record<string, string> }).data[gameType]!) as Playback;
  const { id, fromStored } = gameCodec(game);
  const choicesFor = (stored: number[]) => {
    const answers = fromStored(migrateGameAnswers({ "v2-3608989501": stored }, [])[id]!);
    const choices = choicesFrom(game, answers);
    return answersIn(game, walkThrough(game, choices), choices).map(({ chosen }) => chosen.choice);
  };
  expect([[0], [1], [2, 0], [2, 1]].map(choicesFor)).toEqual([
    ["Stay out until ballot 1:0 has ended"],
    ["Promise, and start 1:2 with no vote"],
    ["Promise, and report my vote at 1:0", "Vote again: this is a different ballot"],
    ["Promise, and report my vote at 1:0", "Ignore it: my vote must not count twice"],
  ]);
});
