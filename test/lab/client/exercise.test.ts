import { expect, test } from "vitest";
import { groupFailures } from "../../../src/lab/client/model/exercise.ts";
import type { JudgedCase } from "../../../src/lab/host/exercises.ts";
import { inLayoutOf, withoutImports } from "../../../src/lab/client/exercise/same-layout.ts";

const failed = (name: string, followsFrom: string | null = null): JudgedCase => ({
  name,
  outcome: "failed",
  sentence: "It does not.",
  why: "It must.",
  run: null,
  followsFrom,
  hint: null,
});

test("groupFailures groups a failure under its cause", () => {
  const [early, cause, other] = [failed("early", "cause"), failed("cause"), failed("other")];
  const passed: JudgedCase = { ...failed("passed"), outcome: "passed" };
  expect(groupFailures([early, passed, cause, other])).toEqual([
    { cause, related: [early] },
    { cause: other, related: [] },
  ]);
});

test("groupFailures lists a failure separately if its cause did not fail", () => {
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

test("inLayoutOf gives equivalent code the reference's formatting", () => {
  const own = "function answer( ballot: Ballot )\n{\n    return send('promise',\n      ballot);\n}";
  expect(inLayoutOf(withoutImports(reference), own)).toBe(withoutImports(reference));
});

test("inLayoutOf keeps the learner's formatting only where the code differs", () => {
  const own = "function answer(ballot: Ballot)\n{ log( ballot ); return send('promise', ballot); }";
  expect(inLayoutOf(withoutImports(reference), own)).toBe(`function answer(ballot: Ballot) { log( ballot );
  return send("promise", ballot);
}`);
});

test("withoutImports removes multi-line imports", () => {
  expect(withoutImports(reference)).toMatch(/^function answer/);
});
