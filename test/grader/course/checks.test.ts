import { describe, expect, it } from "vitest";
import { loadExercise, type CaseResult } from "../../../src/judge/core/index.ts";
import { weightsFor, weightsIn } from "../../../src/grader/course/checks.ts";
import released from "../../../src/grader/course/released-checks.json" with { type: "json" };

type Checks = readonly { readonly name: string }[];

const resultsOf = (checks: Checks): readonly CaseResult[] =>
  checks.map(({ name }) => ({ name, why: "", of: 1, outcome: { kind: "passed" } }));

const weigherFor =
  (exercise: string, written: ReadonlyMap<string, number>) => (cases: readonly CaseResult[]) =>
    weightsIn({ exercise, cases }, weightsFor(exercise, written));

describe.each(Object.entries(released))("the checks of %s", async (slug, before: Checks) => {
  const { cases } = await loadExercise(slug);

  it("can be weighed under their released and their current names, in old and new reports", () => {
    for (const [index, { name }] of [...before.entries(), ...cases.entries()]) {
      const weigh = weigherFor(slug, new Map([[name, 99]]));
      const expected = cases.map((_, at) => (at === index ? 99 : null));
      expect([weigh(resultsOf(before)), weigh(resultsOf(cases))], name).toEqual([
        expected.slice(0, before.length),
        expected,
      ]);
    }
  });
});

it("weightsFor accepts a name of release 0.4.0, in a course file and in a stored report", async () => {
  const { cases } = await loadExercise("lease");
  const stored = cases.map((one, index) =>
    index === 5 ? { ...one, name: "holds the lease while a majority of the members is loyal" } : one,
  );
  const then = stored.with(1, {
    ...cases[1]!,
    name: "may promise to its own leader, and to anybody once it is no longer loyal",
  });
  const weigh = weigherFor("lease", new Map([["no longer loyal", 99]]));
  expect([cases, then].map((checks) => weigh(resultsOf(checks)).indexOf(99))).toEqual([1, 1]);
});

it.each([
  ["no current name contains it", "refuses to accept", 6],
  ["it now occurs only in the name of another check", "up", 8],
])("weightsFor matches a substring of a released check name although %s", async (_, part, index) => {
  const { cases } = await loadExercise("acceptor");
  expect(weigherFor("acceptor", new Map([[part, 99]]))(resultsOf(cases)).indexOf(99)).toBe(index);
});
