import { expect, it } from "vitest";
import { causesOf } from "../../../src/judge/core/causes.ts";
import { mendFirst, type CaseResult, type Outcome } from "../../../src/judge/core/index.ts";
import { forgetful, verdictOn } from "./wallet.ts";

const result = (name: string, outcome: Outcome): CaseResult => ({ name, why: "", of: 1, outcome });

/** A failed check whose smallest counterexample violates the rule `first` before any other. */
const failed = (name: string, first = name): CaseResult =>
  result(name, { kind: "failed", finding: { sentence: "Wrong.", rules: { violated: name, first } } });

const threw = (name: string, sentence: string): CaseResult =>
  result(name, { kind: "misbehaved", fault: { kind: "throws", sentence } });

const causes = (results: readonly CaseResult[], isOneMistake = false): object =>
  Object.fromEntries(causesOf(results, (name) => name === "run", isOneMistake));

it.each([
  ["independent mistakes are separate causes", [failed("a"), failed("b")], {}],
  [
    "a counterexample that first violates another rule follows from it",
    [failed("a", "b"), failed("b")],
    { a: "b" },
  ],
  ["a chain leads to its root", [failed("a"), failed("b", "a"), failed("c", "b")], { b: "a", c: "a" }],
  [
    "of two checks that blame each other, the earlier is the cause",
    [failed("a", "b"), failed("b", "a")],
    { b: "a" },
  ],
  ["the same exception is one cause", [threw("a", "x"), threw("b", "y"), threw("c", "x")], { c: "a" }],
  ["a run of the whole protocol follows from a specific check", [failed("run"), failed("a")], { run: "a" }],
  ["a run that fails alone is its own cause", [failed("run"), result("a", { kind: "passed" })], {}],
])("causesOf: %s", (_, results, expected) => {
  expect(causes(results)).toEqual(expected);
});

it("causesOf attributes all failures to one check if the solution behaves like a planted bug", () => {
  expect(causes([failed("a"), failed("b"), failed("c")], true)).toEqual({ b: "a", c: "a" });
});

it("mendFirst lists a consequence after its cause, with the cause's hint", () => {
  const listed = mendFirst(verdictOn(forgetful).cases);
  expect(listed.map(({ name, followsFrom, hint }) => [name, followsFrom, hint])).toEqual([
    ["refuses", undefined, 2],
    ["is never overdrawn", "refuses", 2],
    ["pays", undefined, 1],
  ]);
});

it("mendFirst keeps the order of failed checks in a stored verdict without causes", () => {
  const cases = [result("a", { kind: "passed" }), failed("b"), failed("c")];
  expect(mendFirst(cases).map(({ name }) => name)).toEqual(["b", "c", "a"]);
});
