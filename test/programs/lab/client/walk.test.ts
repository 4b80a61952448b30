import { expect, test } from "vitest";
import type { Ending, Move, Playback } from "../../../../src/course/figures/playback/data.ts";
import { ruleText } from "../../../../src/programs/lab/client/player/walk.ts";

const letters = [{}, { isRefusal: true }] as unknown as Playback["letters"];
const moves = {
  right: { isRule: true, sends: [{ letter: 0 }] },
  votes: { sends: [{ letter: 0 }] },
  refuses: { sends: [{ letter: 1 }] },
} as unknown as Readonly<Record<string, Move>>;

/** What the learner reads after these answers. Without a verdict, another question follows. */
function told(choices: string, verdict?: Ending["verdict"]): string {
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
] as const)("the answers “%s” in a run that ends %s", (choices, verdict, sentence) => {
  expect(told(choices, verdict)).toBe(sentence);
});
