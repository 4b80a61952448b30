import { expect, test } from "vitest";
import { explorer, type Model } from "../../../../src/engine/check/index.ts";
import { BranchingTwins } from "../../../../src/engine/check/second-opinion/branching-twins.ts";
import { Originals } from "../../../../src/engine/check/second-opinion/originals.ts";
import { PlainRuns } from "../../../../src/engine/check/second-opinion/plain-runs.ts";
import { modelOf, timer, type Sketch } from "../sketch.ts";

const marks = [{ ids: [] }, { ids: [1] }] as const;
const depth = 2_500;

/** Searches a model whose fault is too deep for the random runs. */
function originalsOf(model: Model<Sketch>) {
  const search = explorer(model);
  while (search.advance(10_000));
  expect(() => new PlainRuns(model, search.report(), new BranchingTwins()).play()).not.toThrow();
  return new Originals(model, search.calls!, Infinity);
}

test("repeatSteps finds a step that recognises a constant from an earlier step", () => {
  const model = modelOf(1, {}, ({ n = 0, ids }) =>
    n < depth ? [{ n: n + 1, ...marks[n % 2] }, timer] : [{ id: Number(ids === marks[1].ids) }],
  );
  expect(() => originalsOf(model).repeatSteps()).toThrow(/in state \{"ids":\[1\],"n":2500\}.*identity/);
});

test("repeatObservations finds a monitor that recognises an object which it holds twice", () => {
  const observe = (memory: unknown) => {
    const { n, first, second } = memory as { n: number; first: object; second: object };
    const shared = {};
    return n < depth
      ? { n: n + 1, first: shared, second: shared }
      : { n, first, second, isSame: first === second };
  };
  const properties = [
    { name: "twins", initial: { n: 0 }, watches: ["timer"] as const, observe, violation: () => null },
  ];
  const model = modelOf(1, { properties }, ({ n = 0 }) => (n <= depth ? [{ n: n + 1 }, timer] : [{ n }]));
  expect(() => originalsOf(model).repeatObservations()).toThrow(/"twins" depends on the identity.*"n":2500/);
});
