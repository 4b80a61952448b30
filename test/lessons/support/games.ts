import { describe, expect, test } from "vitest";
import type { Playback } from "../../../src/figures/playback/data.ts";
import { gameCodec } from "../../../src/lab/shared/game-answers.ts";
import type { Goals } from "./goals.ts";
import { isGame, playsOf, transcriptOf, type Play } from "./plays.ts";

/** Defines the tests that play every choice of a lesson's games. `players` lists the lesson's players by cell. */
export function testGames(
  slug: string,
  goals: Goals,
  players: () => readonly (readonly [cell: string, Playback])[],
): void {
  const games = () => new Map(players().filter(([, playback]) => isGame(playback)));

  describe("its games", () => {
    test("state their goals, each of which is restated in the lesson's test", () => {
      for (const [cell, { goal }] of games()) expect(goal, `the goal of ${cell}`).toMatch(/^You are /);
      expect([...games().keys()].toSorted()).toEqual(Object.keys(goals).toSorted());
    });

    test("are green exactly for the answers that meet the goal, and red for the others that do harm", () => {
      const plays = new Map([...games()].map(([cell, game]) => [cell, playsOf(game)]));
      for (const [cell, all] of plays) {
        for (const play of all) {
          const sameAnswersIn = (other: string): Play =>
            plays.get(other)!.find(({ answers }) => answers.join() === play.answers.join())!;
          const isMet = goals[cell]!(play, sameAnswersIn);
          const grade = isMet ? "met" : play.isSafe ? "missed" : "harmful";
          expect.soft(play.ending.grade, `${cell}: ${play.answers.join(" → ")}`).toBe(grade);
        }
        expect(
          all.filter(({ ending }) => ending.grade === "met"),
          `the ways to win ${cell}`,
        ).toHaveLength(1);
      }
    });

    test("mark the moment that mattered, however they end", () => {
      for (const [cell, game] of games())
        for (const { answers, reveal } of playsOf(game))
          expect.soft(reveal, `${cell}: ${answers.join(" → ")}`).toBeDefined();
    });

    test("offer a choice at every question, and count as played only after the last one", () => {
      for (const [cell, game] of games()) {
        const questions = game.situations.filter(({ question }) => question !== undefined);
        for (const { moves } of questions) expect(moves.length, cell).toBeGreaterThan(1);
        for (const { answers, ending } of playsOf(game))
          expect(ending.isEarly === true, `${cell}: ${answers.join(" → ")}`).toBe(
            answers.length < questions.length,
          );
      }
    });

    test("store each answer as the same choice, in whichever order the choices are shown", () => {
      for (const [cell, game] of games()) {
        const reversed = game.situations.map((one) => ({ ...one, moves: one.moves.toReversed() }));
        const [codec, other] = [gameCodec(game), gameCodec({ ...game, situations: reversed })];
        const { moves } = game.situations.find(({ question }) => question !== undefined)!;
        const restored = moves.flatMap((_, index) => other.fromStored(codec.toStored([index])));
        expect(restored, cell).toEqual([...moves.keys()].toReversed());
      }
    });

    if (Object.keys(goals).length === 0) return;
    test("read as recorded", async () => {
      const transcripts = [...games()].map(([cell, game]) => transcriptOf(cell, game));
      await expect(transcripts.join("\n")).toMatchFileSnapshot(`./games/${slug}.txt`);
    });
  });
}
