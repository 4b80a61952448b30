import { expect, test } from "vitest";
import type { Ending, Move, Playback } from "../../../src/figures/playback/data.ts";
import { choicesFrom, gradeOf, ruleText, walkThrough } from "../../../src/lab/client/player/walk.ts";

const letters = [{}, { isRefusal: true }] as unknown as Playback["letters"];
const moves = {
  right: { isRule: true, sends: [{ letter: 0 }] },
  votes: { sends: [{ letter: 0 }] },
  refuses: { sends: [{ letter: 1 }] },
} as unknown as Readonly<Record<string, Move>>;

/** What the learner reads after these answers. Without a verdict, another question follows. */
function ruleTextFor(choices: string, verdict?: Ending["verdict"]): string {
  const answers = choices
    .split(" ")
    .map((choice, nth) => ({ asked: { moves: [], rule: `rule ${nth + 1}` }, chosen: moves[choice]! }));
  return ruleText(answers, verdict && { verdict, text: "" }, letters);
}

test.each([
  ["right", "good", "You followed the rule: rule 1"],
  ["votes", "broken", "You broke the rule: rule 1"],
  ["votes", "good", "It worked out this time. The rule: rule 1"],
  ["votes", "undecided", "You did not follow the rule: rule 1"],
  ["votes", undefined, "You did not follow the rule: rule 1"],
  ["refuses", "good", "Safe. The rule: rule 1"],
  ["refuses", "undecided", "Safe, but slow. The rule: rule 1"],
  ["votes right", "broken", "An earlier answer broke the rule: rule 1"],
  ["votes refuses", "broken", "An earlier answer broke the rule: rule 1"],
  ["refuses votes", "broken", "You broke the rule: rule 2"],
] as const)(
  "ruleText describes the answers “%s” in a run whose verdict is %s",
  (choices, verdict, sentence) => {
    expect(ruleTextFor(choices, verdict)).toBe(sentence);
  },
);

test.each([
  ["right", { verdict: "good" }, "met"],
  ["right", { verdict: "undecided" }, "met"],
  ["refuses", { verdict: "good" }, "missed"],
  ["votes right", { verdict: "good" }, "missed"],
  ["votes", { verdict: "broken" }, "harmful"],
  ["votes", { verdict: "broken", grade: "met" }, "met"],
  ["right", { verdict: "good", grade: "missed" }, "missed"],
] as const)("gradeOf grades the answers “%s” with the ending %o as %s", (choices, ending, grade) => {
  const answers = choices.split(" ").map((choice) => ({ asked: { moves: [] }, chosen: moves[choice]! }));
  expect(gradeOf({ ...ending, text: "" }, answers)).toBe(grade);
});

/** A run of the given length, which asks a question with two choices before each of the given steps. */
function chain(length: number, questions: readonly number[] = []): Playback {
  const situations = Array.from({ length }, (_, at) =>
    questions.includes(at)
      ? { question: "?", moves: [{ to: at + 1 }, { to: length }] }
      : { moves: [{ to: at + 1 }] },
  );
  return { situations: [...situations, { moves: [] }] } as unknown as Playback;
}

test("walkThrough follows a run of 5,000 moves to its end", () => {
  expect(walkThrough(chain(5_000)).moves).toHaveLength(5_000);
});

test.each([
  [[0, 1], { 2: 0, 5: 1 }],
  [[1, 0], { 2: 1 }],
  [[7, 0], {}],
])("choicesFrom maps the saved answers %j to the choices %j", (answers, choices) => {
  expect(Object.fromEntries(choicesFrom(chain(9, [2, 5]), answers))).toEqual(choices);
});
