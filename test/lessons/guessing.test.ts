import { describe, expect, test } from "vitest";
import { written } from "./lessons.ts";
import { gameDecisionsOf, questionsOf, scoreOf, strategies } from "./support/decisions.ts";

/** A fair set of questions exceeds this in one test of a hundred. A failure points to a habit of wording: do not pad choices. */
const maxDeviations = 2.6;

describe.each([
  ["questions", written.flatMap(({ notebook }) => questionsOf(notebook))],
  ["games", written.flatMap(({ notebook }) => gameDecisionsOf(notebook))],
])("in the course's %s", (_, decisions) => {
  test.each(Object.entries(strategies))("picking %s scores about as well as chance", (_name, strategy) => {
    const score = scoreOf(strategy, decisions);
    expect(decisions.length).toBeGreaterThan(40);
    expect(Math.abs(score.deviations), JSON.stringify(score)).toBeLessThan(maxDeviations);
  });
});

// Length is the first cue that students try, and a lead of ten points would still pass the test above.
test.each(["the shortest choice", "the longest choice"])(
  "picking %s in the questions is within five percentage points of chance",
  (name) => {
    const questions = written.flatMap(({ notebook }) => questionsOf(notebook));
    const score = scoreOf(strategies[name]!, questions);
    expect(Math.abs(score.right - score.chance) / score.count, JSON.stringify(score)).toBeLessThan(0.05);
  },
);

test("scoreOf detects questions whose right choice is the one without a reason", () => {
  const question = { choices: ["No.", "Yes, because it has promised."], right: "No." };
  const questions = Array.from({ length: 9 }, () => question);
  expect(scoreOf(strategies["a choice without a reason"]!, questions)).toEqual({
    count: 9,
    right: 9,
    chance: 4.5,
    deviations: 3,
  });
});
