import { describe, expect, it } from "vitest";
import { loadExercise, type CaseResult } from "../../../src/judge/core/index.ts";
import { unchangedStub } from "../../../src/judge/core/exercise.ts";
import { judged } from "./bank.ts";

const acceptor = await loadExercise("acceptor");

function failedBy(bug: string): readonly CaseResult[] {
  const { module } = acceptor.mutants.find(({ name }) => name === bug)!;
  return judged(acceptor, module, { seed: 7 }).cases.filter(({ outcome }) => outcome.kind !== "passed");
}

describe("one mistake costs only the checks that concern it", () => {
  it("an acceptor that accepts without raising its promise still passes the checks of durability", () => {
    expect(failedBy("accepts without raising its promise").map(({ name }) => name)).toEqual([
      "never lets a late proposal replace a higher one",
      "three acceptors choose a value, and never two",
    ]);
  });

  it("an acceptor with a wrong ballot in its nack is not told that it is unsafe", () => {
    expect(failedBy("names the refused ballot as the promised one in a nack")).toMatchObject([
      { weight: 1, why: expect.stringMatching(/^Safety does not depend on nacks/) },
    ]);
  });
});

it("the independent mistakes of a stub are not reported as one", async () => {
  const ballots = await loadExercise("ballots");
  const { module } = ballots.mutants.find(({ name }) => name === unchangedStub)!;
  const { behavesLike, cases } = judged(ballots, module, { seed: 7 });
  expect(behavesLike).toBe(unchangedStub);
  const parsing = cases.find(({ name }) => name.startsWith("parses"))!;
  expect([parsing.outcome.kind, parsing.followsFrom]).toEqual(["failed", undefined]);
});
