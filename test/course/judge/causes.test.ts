import { describe, expect, it } from "vitest";
import { loadExercise, verdictText, type Verdict } from "../../../src/course/judge/index.ts";
import type { BallotsModule } from "../../../src/course/judge/exercises/ballots/port.ts";
import { mendFirst } from "../../../src/course/judge/verdict.ts";
import { causesIn, judged } from "./bank.ts";
import { tries } from "./wrong/ballots.ts";

const ballots = await loadExercise("ballots");
const verdictOn = (module: object): Verdict => judged(ballots, module, { seed: 1 });
const planted = (words: string): BallotsModule =>
  ballots.mutants.find(({ name }) => name.startsWith(words))!.module;

/** bank.slow.test.ts looks at those of all exercises. */
it.each(tries)("who $name is told what to mend first", ({ module, causes }) => {
  expect(causesIn(verdictOn(module))).toEqual(causes);
});

describe("one mistake", () => {
  const text = planted("compares ballots as text");

  it("has one cause, and all that follows from it", () => {
    const { cases } = verdictOn(text);
    const failed = cases.filter(({ outcome }) => outcome.kind !== "passed");
    const [cause] = failed;
    expect(failed.map(({ followsFrom }) => followsFrom)).toEqual([undefined, cause?.name, cause?.name]);
    expect(failed.map(({ hint }) => hint)).toEqual([1, 1, 1]);
  });

  it("beside another one in another function makes two causes", () => {
    const { nextBallot } = planted("puts its own name on the round");
    expect(causesIn(verdictOn({ ...text, nextBallot }))).toMatchInlineSnapshot(`
      [
        "the higher round is higher, however many digits it has",
        "the next ballot is above every ballot that was seen",
      ]
    `);
  });

  it("comes first in the text, with what follows from it", () => {
    const lines = verdictText(verdictOn(planted("puts its own name on the round"))).split("\n");
    expect(lines).toContain("Begin with this one: the next ballot is above every ballot that was seen.");
    expect(lines.filter((line) => /^[✗✓]/.test(line)).slice(0, 2)).toMatchInlineSnapshot(`
      [
        "✗ the next ballot is above every ballot that was seen (0 of 2)",
        "✗ no ballot is used twice, however long a duel lasts (0 of 2)",
      ]
    `);
  });
});

it("a verdict of an earlier version has no causes, and keeps its order", () => {
  const { cases } = JSON.parse(
    JSON.stringify(verdictOn(planted("compares rounds only")), (key, value: unknown) =>
      key === "followsFrom" ? undefined : value,
    ),
  ) as Verdict;
  const failed = cases.filter(({ outcome }) => outcome.kind === "failed");
  expect(mendFirst(cases).slice(0, 2)).toEqual(failed);
});
