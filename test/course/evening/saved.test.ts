import { expect, it } from "vitest";
import { Game } from "../../../src/course/evening/evening.ts";
import { gameLimits } from "../../../src/course/evening/moves.ts";
import { openGame } from "../../../src/course/evening/saved.ts";

const decided = new Game({ kind: "rules", wards: 3, people: 0, seed: 1 });
decided.take({ kind: "ask" });
const { saved } = decided;

it("a saved game records the chosen values and round-trips through openGame", () => {
  expect(saved.chosen).toEqual(["drains"]);
  expect(openGame(saved).saved).toEqual(saved);
});

it("openGame explains why it rejects a file", () => {
  const files = {
    "another file": { cells: [] },
    "a move that does not fit": { ...saved, moves: [{ kind: "ask" }, { kind: "crash" }, { kind: "tell" }] },
    "another result": { ...saved, chosen: ["pumps"] },
    "an unknown move": { ...saved, moves: [{ kind: "dance" }] },
    "a later format": { format: "paxoslab evening 3", paxoslab: "9.0.0" },
    "too many moves": {
      ...saved,
      moves: Array.from({ length: gameLimits.moves + 1 }, () => ({ kind: "sit" })),
    },
  };
  const reasons = Object.entries(files).map(([name, file]) => {
    try {
      return `${name} opens with ${openGame(file).saved.moves.length} moves`;
    } catch (error) {
      return `${name}: ${(error as Error).message}`;
    }
  });
  expect(reasons).toMatchInlineSnapshot(`
    [
      "another file: it is not a saved game; choose a file from “Save the game”",
      "a move that does not fit: move 2 of 3 is not valid after the preceding moves",
      "another result: replaying its moves gives a different result from the recorded one",
      "an unknown move: it is damaged at "moves.0.kind"",
      "a later format: it was played under the rules of paxoslab 9.0.0, so update to that version",
      "too many moves: it exceeds the limit of 200,000 moves",
    ]
  `);
});

it("Game stops at the event limit, so that openGame can still load it", () => {
  const evening = new Game({ kind: "rules", wards: 227, people: 1, seed: 1 });
  const moves = Array.from({ length: 2000 }, (_, nth) => ({
    kind: (["flood", "rival", "lose", "retry", "hurry"] as const)[nth % 5]!,
  }));
  for (const move of moves) evening.take(move);
  expect(evening.isFull).toBe(true);
  expect(evening.wards.cluster.events.length).toBeLessThan(1.1 * gameLimits.events);
  expect([evening.take({ kind: "ask" }), evening.take({ kind: "tell" })]).toEqual([true, true]);
  expect(openGame(evening.saved).phase).toBe("told");
  expect(() => openGame({ ...evening.saved, moves })).toThrow(/limit of 150,000 events/);
});
