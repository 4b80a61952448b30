import { expect, test } from "vitest";
import { displayOf } from "../../../src/figures/index.ts";
import { attackRule, isTableOf, rounds, tabulate, type Line } from "../../../src/course/repair/index.ts";

const { rule } = rounds[2]!;

test("a line becomes one digit for each input", () => {
  expect(tabulate(rule, (own, heard) => heard ?? own)).toEqual({ table: "001101" });
});

test("a line may change its arguments", () => {
  const line = (voters: string[]) => voters.splice(0).length >= 2;
  expect(tabulate(rounds[0]!.rule, line as Line)).toEqual({ table: "1110000" });
});

const cyclic: Record<string, unknown> = {};
cyclic["self"] = cyclic;
let calls = 0;

test.each<[string, Line, string]>([
  [
    "throws",
    (_, heard) => (heard as string).trim(),
    'With own = "drains", heard = null, your line fails: Cannot read properties of null',
  ],
  [
    "returns nothing",
    () => undefined,
    'your line gives undefined, but it has to give "drains", "pumps" or null.',
  ],
  ["names an unknown plan", () => "roads", 'your line gives "roads", but'],
  ["returns a cyclic object", () => cyclic, "your line gives { self: … }, but"],
  ["is a whole function", () => () => null, "Write only what comes after the arrow."],
  ["draws a random number", (own) => (Math.random() < 2 ? own : null), "but yours draws a random number"],
  ["reads the clock", (own) => (Date.now() > 0 ? own : null), "but yours reads the system clock"],
  ["remembers earlier calls", (own) => (calls++ < 6 ? own : null), "yours gave two different answers."],
])("a line that %s gets a sentence", (_, line, sentence) => {
  expect(tabulate(rule, line)).toEqual({ mistake: expect.stringContaining(sentence) });
});

test.each([
  ["001101", true],
  ["00110", false],
  ["001103", false],
  ["001101\n", false],
  [null, false],
])("%j is a table of the third rule: %s", (table, isTable) => expect(isTableOf(rule, table)).toBe(isTable));

test.each([
  {},
  { enough: () => true, voteAgain: () => true },
  { enuogh: () => true },
  { enough: true },
  undefined,
])("attackRule(%o) lists the rules that it takes", (given) =>
  expect(() => attackRule(given as never)).toThrow(
    "The rules are enough, voteAgain, propose, mayVote and follow.",
  ),
);

test("a rule for round 4 that says when to refuse is recognised as negated", () => {
  const result = attackRule({ mayVote: (attempt, _, answered) => attempt < answered });
  expect([result.holds, displayOf(result)!()["text/plain"]]).toEqual([
    false,
    expect.stringContaining("negate it"),
  ]);
});
