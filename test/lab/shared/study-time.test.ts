import { expect, test } from "vitest";
import { minutesFor } from "../../../src/lab/shared/study-time.ts";

const text = { kind: "markdown", source: "The acceptors vote. ".repeat(200), task: null } as const;
const source = `import { vote } from "paxoslab";\n\n${"if (mayVote) {\n  vote();\n}\n".repeat(6)}`;
const code = { kind: "code", source, task: null } as const;

test.each([
  ["600 words of prose", text, 4],
  ["600 words of a proof", { ...text, isProof: true }, 15],
  ["a question of 600 words", { ...text, task: "question" }, 5],
  ["12 lines of code, not counting imports and braces", code, 3],
  ["a folded cell, of which only the output is read", { ...code, isFolded: true }, 1],
  ["a check, with the time to write what it checks", { ...code, task: "check" }, 7],
  ["a game", { ...code, isFolded: true, task: "game" }, 2],
  ["a level", { ...code, isFolded: true, task: "level" }, 6],
] as const)("minutesFor estimates %s", (_, cell, minutes) => {
  expect(minutesFor(cell)).toBe(minutes);
});
