import { expect, it } from "vitest";
import { Game } from "../../../src/course/evening/evening.ts";
import { presses, gameKinds, type Press } from "../../../src/course/evening/moves.ts";
import { scenesOf } from "../../../src/course/evening/scenes.ts";
import { boardView } from "../../../src/course/evening/views.ts";
import { createRandom, nodes } from "../../../src/protocols/core/index.ts";
import { playRace, rules } from "./simulated-room.ts";

const replayOf = ({ wards }: Game): string =>
  scenesOf(wards)
    .flatMap(({ title, text, isDecisive }) => [isDecisive ? `${title} (decisive)` : title, `  ${text}`])
    .join("\n");

const decisiveText = ({ wards }: Game) => scenesOf(wards).find(({ isDecisive }) => isDecisive)?.text;

it("scenesOf describes what the rival wanted, what it had to propose, and why", () => {
  expect(replayOf(playRace({ wards: 31, people: 30 }))).toMatchInlineSnapshot(`
    "Colaba asks for promises for ballot 1:0
      Colaba wanted the pumps and proposed that value, because none of the first 16 promises reported a vote. Its requests for votes are slow to arrive.
    Goregaon asks for promises for ballot 1:18
      Goregaon wanted the drains and proposed that value, because none of the first 16 promises reported a vote.
    Goregaon proposes the drains at ballot 1:18
      With 31 votes, where a majority is 16, ballot 1:18 chose the drains.
    Colaba’s request for the pumps at ballot 1:0 arrives late
      30 acceptors refused, as the accept rule demands. With 0 votes, where a majority is 16, ballot 1:0 did not choose the pumps.
    Colaba asks for promises for ballot 2:0 (decisive)
      Colaba wanted the pumps but had to propose the drains: the highest-ballot vote in the first 16 promises was for the drains, and the value-selection rule says to adopt it.
    Colaba proposes the drains at ballot 2:0
      With 30 votes, where a majority is 16, ballot 2:0 chose the drains again."
  `);
});

it("scenesOf reports the broken rule in the decisive scene", () => {
  const texts = rules.map((ignores) => decisiveText(playRace({ wards: 31, people: 30, ignores })));
  expect(texts).toMatchInlineSnapshot(`
    [
      "Colaba wanted the pumps and proposed that value, because none of the first 16 promises reported a vote. 16 of those promises hid a vote, which breaks the promise rule.",
      "24 acceptors voted for the pumps after promising a higher ballot, which breaks the accept rule. 6 acceptors refused, as the accept rule demands. With 24 votes, where a majority is 16, ballot 1:0 chose the pumps as well.",
      "Colaba wanted the pumps and proposed that value, although the highest-ballot vote in the first 16 promises was for the drains. That breaks the value-selection rule.",
    ]
  `);
  expect(decisiveText(new Game({ kind: "liar", wards: 5, people: 0, seed: 1 }))).toMatch(
    /breaks the value-selection rule/,
  );
});

it("scenesOf shows double votes in the game without rules, and blames nobody", () => {
  const game = new Game({ kind: "free", wards: 5, people: 0, seed: 1 });
  expect(replayOf(game)).toMatchInlineSnapshot(`
    "Colaba proposes the drains
      With 5 votes, where a majority is 3, the room chose the drains.
    Grant Road proposes the pumps (decisive)
      5 acceptors voted for both values, which no rule forbade. With 5 votes, where a majority is 3, the room chose the pumps as well."
  `);
});

it("scenesOf returns at most six scenes, whose sheets fit and count every acceptor, for random games", () => {
  const faults = (Object.keys(presses) as Press[]).filter((press) => press !== "ask" && press !== "tell");
  for (const seed of nodes(150)) {
    const random = createRandom(seed);
    const game = new Game({ kind: gameKinds[seed % 3]!, wards: 3 + (seed % 11), people: 3, seed });
    for (const _ of nodes(60)) {
      const seat = random.pick(nodes(3));
      const [call] = game.calls[game.wardAt(seat)]!;
      if (call === undefined) game.take({ kind: random.pick(faults) });
      else {
        const answer = random.chance(0.7) ? "yes" : random.pick([...game.answersTo(call.sent).keys()]);
        game.take({ kind: "reply", seat, reply: { kind: "answer", call: call.number, answer } });
      }
    }
    const scenes = scenesOf(game.wards);
    expect(scenes.length).toBeLessThanOrEqual(6);
    expect(scenes.filter(({ isDecisive }) => isDecisive)).toHaveLength(Math.min(game.wards.chosen.length, 1));
    for (const scene of [null, ...scenes.keys()]) {
      const { rows, columns } = boardView(game, "instructor", scene).sheet;
      const counts = rows.map(({ name }) => Number.parseInt(name) || 1);
      expect(
        counts.reduce((sum, count) => sum + count),
        `seed ${seed}`,
      ).toBe(game.setup.wards);
      expect(rows.length).toBeLessThanOrEqual(9);
      if (game.setup.kind === "free")
        expect(columns.flatMap((column) => [column, ...column.boxes]).filter(({ fault }) => fault)).toEqual(
          [],
        );
    }
  }
});
