import { expect, it } from "vitest";
import { Game } from "../../../src/course/evening/evening.ts";
import type { Answer } from "../../../src/course/evening/moves.ts";
import { openGame } from "../../../src/course/evening/saved.ts";
import { nodeView } from "../../../src/course/evening/views.ts";
import { nodes } from "../../../src/protocols/core/index.ts";
import { answerByProtocol } from "./by-the-card.ts";
import { playRace, rules } from "./simulated-room.ts";

/** Plays the only player's seat to the end, and returns what it was asked. `deviations` replaces answers by index. */
function playAlone(game: Game, deviations: Readonly<Record<number, Answer>> = {}): readonly string[] {
  const asked: string[] = [];
  for (let view = nodeView(game, 0); view.call !== null; view = nodeView(game, 0)) {
    expect(asked.length).toBeLessThan(20);
    const answer = deviations[asked.length] ?? answerByProtocol(view);
    asked.push(`${view.call.text} ${answer}`);
    game.take({ kind: "reply", seat: 0, reply: { kind: "answer", call: view.call.number, answer } });
  }
  return asked;
}

const alone = (): Game => new Game({ kind: "rules", wards: 3, people: 1, seed: 1 });

it("Game sends a single player requests that exercise each Paxos rule", () => {
  expect(playAlone(alone())).toMatchInlineSnapshot(`
    [
      "“Do you promise ballot 1:0? What have you voted for?” yes",
      "“Do you promise ballot 1:2? What have you voted for?” yes",
      "“Vote for the drains, ballot 1:2.” yes",
      "“Vote for the pumps, ballot 1:0.” no",
      "“Do you promise ballot 2:0? What have you voted for?” yes",
      "A majority has promised your ballot 2:0. The highest-ballot vote reported to you is for the drains. yes",
      "“Vote for the drains, ballot 2:0.” yes",
    ]
  `);
});

it.each([
  [3, 1],
  [3, 3],
  [4, 2],
  [31, 30],
  [227, 1],
])("Game's outcome depends on the players, with %i acceptors of which they play %i", (wards, people) => {
  expect(playRace({ wards, people }).saved.chosen).toEqual(["drains"]);
  for (const ignores of rules)
    expect(playRace({ wards, people, ignores }).saved.chosen).toEqual(["drains", "pumps"]);
});

it.each(["no", "silent"] as const)("Game retries automatically when a required reply is “%s”", (answer) => {
  for (const index of [0, 1, 2, 4, 6]) {
    const game = alone();
    playAlone(game, { [index]: answer });
    expect(game.saved.chosen).toEqual(["drains"]);
    expect(new Map(nodeView(game, 0).notebook).get("a majority voted for")).toBe("drains");
  }
});

it("Game played by bots chooses only the first value, wherever a partition interrupts it", () => {
  for (const seed of nodes(18)) {
    const game = new Game({ kind: "rules", wards: 7, people: 3 + (seed % 5), seed });
    for (const turn of nodes(30)) {
      if (turn === seed % 6) game.take({ kind: "flood" });
      if (turn === 10) game.take({ kind: "mend" });
      game.take({ kind: "hurry" });
    }
    expect(game.saved.chosen).toEqual(["drains"]);
    expect(new Map(nodeView(game, 0).notebook).get("a majority voted for")).toBe("drains");
  }
});

it("openGame keeps the old schedule and format for a game saved in format 1", () => {
  const old = openGame({ ...alone().saved, format: "paxoslab evening 1" });
  expect(playAlone(old)[1]).toBe("“Vote for the drains, ballot 1:0.” yes");
  expect(openGame(old.saved).saved).toEqual({ ...old.saved, format: "paxoslab evening 1" });
});
