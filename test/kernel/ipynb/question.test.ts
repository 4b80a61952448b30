import { expect, test } from "vitest";
import { readQuestion, withoutAnswer } from "../../../src/kernel/ipynb/question.ts";

const source = `Five wards, and *two* are down.

Is anything decided?

- yes: three of five are a majority
- no, all five are needed

<details><summary>Answer</summary>

**Yes.** A majority is enough.

It may take longer.

</details>`;

test("readQuestion parses the text, the choices and the explanation", () => {
  expect(readQuestion(source, 0)).toEqual({
    text: "Five wards, and *two* are down.\n\nIs anything decided?",
    choices: ["yes: three of five are a majority", "no, all five are needed"],
    right: 0,
    explanation: "**Yes.** A majority is enough.\n\nIt may take longer.",
  });
});

test("readQuestion parses one reason per wrong choice from the end of the explanation", () => {
  const withReasons = (list: string): string =>
    source.replace("longer.\n", `longer.\n\nWhy not the others:\n\n${list}\n`);
  expect(readQuestion(withReasons("- Then *one* dead ward\n  stops all."), 0)).toMatchObject({
    explanation: "**Yes.** A majority is enough.\n\nIt may take longer.",
    reasons: [null, "Then *one* dead ward\nstops all."],
  });
  const tooMany = readQuestion(withReasons("- One.\n- Two."), 0);
  expect(tooMany?.reasons).toBeUndefined();
  expect(tooMany?.explanation).toContain("- One.\n- Two.");
});

test.each([
  ["the right choice is not there", source, 2],
  ["there is no explanation", source.replace(/<details>[^]*/, ""), 0],
  ["there is one choice", source.replace("- no, all five are needed\n", ""), 0],
  [
    "two choices are the same",
    source.replace("no, all five are needed", "yes: three of five are a majority"),
    0,
  ],
  ["a choice has a list of its own", source.replace("- no", "  - perhaps\n- no"), 0],
  ["nothing is asked", source.slice(source.indexOf("- yes")), 0],
  ["there is text after the choices", source.replace("needed\n", "needed\n\nThink first.\n"), 0],
  ["a heading is in it", `## Votes\n\n${source}`, 0],
])("readQuestion returns null if %s", (_, text, right) => {
  expect(readQuestion(text, right)).toBeNull();
});

test("withoutAnswer cuts a question off after its choices, and leaves other text unchanged", () => {
  expect(withoutAnswer(source)).toMatch(/all five are needed$/);
  expect(withoutAnswer("Any other text.")).toBe("Any other text.");
});
