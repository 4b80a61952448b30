import { afterEach, expect, test, vi } from "vitest";
import { HandlerCache } from "../../../../src/engine/check/engine/handler-cache.ts";
import { Monitors } from "../../../../src/engine/check/engine/monitors.ts";
import { StepSymmetry } from "../../../../src/engine/check/engine/step-symmetry.ts";
import { SymmetryCheck } from "../../../../src/engine/check/engine/symmetry-check.ts";
import { FairSteps } from "../../../../src/engine/check/liveness/fair-steps.ts";
import { StateGraph } from "../../../../src/engine/check/liveness/state-graph.ts";
import type { Kind } from "./cases.ts";
import { compare, compareSeeds, smallKinds } from "./compare.ts";

afterEach(() => vi.restoreAllMocks());

test("with true and false declarations, the checker gives the verdict of the plain search or refuses a false one", () => {
  const { counts, differences } = compareSeeds(0, 390);
  expect(differences).toEqual([]);
  expect(Object.keys(counts)).toEqual(smallKinds);
  for (const kind of smallKinds.filter((one) => one.startsWith("false")))
    expect(counts[kind]!["refused"], kind).toBeGreaterThan(3);
});

const faults: readonly (readonly [fault: string, kind: Kind, plant: () => unknown])[] = [
  [
    "does not check `watches`",
    "false watches",
    () => vi.spyOn(HandlerCache.prototype, "observations").mockImplementation(function* () {}),
  ],
  [
    "does not check `sees`",
    "false sees",
    () => vi.spyOn(HandlerCache.prototype, "observations").mockImplementation(function* () {}),
  ],
  [
    "does not check the symmetry of steps",
    "false symmetry",
    () => vi.spyOn(StepSymmetry.prototype, "step").mockReturnValue(),
  ],
  [
    "does not check the symmetry of properties",
    "false symmetry",
    () => vi.spyOn(StepSymmetry.prototype, "transition").mockReturnValue(),
  ],
  [
    "does not check the symmetry of invariants",
    "false symmetry",
    () => vi.spyOn(SymmetryCheck.prototype, "requireSameAnswers").mockReturnValue(),
  ],
  [
    "always delays listeners",
    "listeners",
    () => vi.spyOn(Monitors.prototype, "nodeOf").mockReturnValue(undefined),
  ],
  [
    "does not test `counters`",
    "false counters",
    () => vi.spyOn(FairSteps.prototype, "size", "get").mockReturnValue(0),
  ],
  [
    "ignores runs that are cut off",
    "constraint and eventually",
    () => vi.spyOn(StateGraph.prototype, "isCut").mockReturnValue(false),
  ],
  [
    "judges states that it has not expanded",
    "constraint, eventually and a limit",
    () =>
      vi.spyOn(StateGraph.prototype, "expanded", "get").mockImplementation(function (
        this: StateGraph<never>,
      ) {
        return this.size;
      }),
  ],
  [
    "does not compare the properties of a resumed search",
    "resumed after a change",
    () => {
      const { restore } = Monitors.prototype;
      vi.spyOn(Monitors.prototype, "restore").mockImplementation(function (this: Monitors<never>, saved) {
        restore.call(this, saved);
        return true;
      });
    },
  ],
];

test.each(faults)("the comparison finds a checker that %s", (_, kind, plant) => {
  plant();
  const seed = [...Array(3_000).keys()].find((one) => compare(one, kind).difference !== null);
  expect(seed).toBeDefined();
  vi.restoreAllMocks();
  expect(compare(seed!, kind).difference).toBeNull();
});
