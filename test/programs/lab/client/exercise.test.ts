import { expect, test } from "vitest";
import { groupFailures } from "../../../../src/programs/lab/client/model/exercise.ts";
import type { JudgedCase } from "../../../../src/programs/lab/host/exercises.ts";
import { inLayoutOf, withoutImports } from "../../../../src/programs/lab/client/exercise/same-layout.ts";

const failed = (name: string, followsFrom: string | null = null): JudgedCase => ({
  name,
  outcome: "failed",
  sentence: "It does not.",
  why: "It must.",
  run: null,
  followsFrom,
  hint: null,
});

test("what follows from a mistake stands under it", () => {
  const [early, cause, other] = [failed("early", "cause"), failed("cause"), failed("other")];
  const passed: JudgedCase = { ...failed("passed"), outcome: "passed" };
  expect(groupFailures([early, passed, cause, other])).toEqual([
    { cause, related: [early] },
    { cause: other, related: [] },
  ]);
});

test("without its cause, a mistake stands for itself", () => {
  const alone = failed("alone", "a case that holds");
  expect(groupFailures([alone])).toEqual([{ cause: alone, related: [] }]);
});

const reference = `import { send } from "paxoslab/core";
import type {
  Ballot,
} from 'paxoslab/core';

function answer(ballot: Ballot) {
  return send("promise", ballot);
}
`;

test("code that says the same looks the same", () => {
  const own = "function answer( ballot: Ballot )\n{\n    return send('promise',\n      ballot);\n}";
  expect(inLayoutOf(withoutImports(reference), own)).toBe(withoutImports(reference));
});

test("only what differs keeps its own layout", () => {
  const own = "function answer(ballot: Ballot)\n{ log( ballot ); return send('promise', ballot); }";
  expect(inLayoutOf(withoutImports(reference), own)).toBe(`function answer(ballot: Ballot) { log( ballot );
  return send("promise", ballot);
}`);
});

test("imports are left out, however long", () => {
  expect(withoutImports(reference)).toMatch(/^function answer/);
});
