import { afterEach, beforeEach, expect, test, vi } from "vitest";
import { stepLimits } from "../../../src/engine/check/index.ts";
import { simulate as simulateUnwatched, type Setup } from "../../../src/engine/sim/index.ts";
import { simulate } from "../../../src/tools/verify/index.ts";
import { modelOf, timer, type Sketch } from "../../engine/check/sketch.ts";

const [inNotebook, debugging] = [Symbol.for("paxoslab.publish"), Symbol.for("paxoslab.debugging")];

beforeEach(() => {
  vi.stubGlobal(inNotebook, () => undefined);
  vi.spyOn(stepLimits as { seconds: number }, "seconds", "get").mockReturnValue(0.5);
});

afterEach(() => {
  vi.unstubAllGlobals();
  vi.restoreAllMocks();
});

/** A node that counts its timeouts, and computes for this long at each of them. */
function busyFor(milliseconds: number, untilSteps: number): Setup<Sketch> {
  const { protocol } = modelOf(1, {}, ({ n = 0 }) => {
    for (const end = performance.now() + milliseconds; performance.now() < end;);
    return [{ n: n + 1 }, timer];
  });
  return { protocol, nodes: 1, seed: 1, untilSteps };
}

test("simulate in a notebook reports a step that never returns", () => {
  expect(() => simulate(busyFor(Infinity, 5))).toThrow(/^Node 0 failed .*`step` never ends/);
});

test("a run of quick steps may outlast the limit, and its pauses do not change it", () => {
  expect(simulate(busyFor(10, 120)).trace).toEqual(simulateUnwatched(busyFor(0, 120)).trace);
});

test.each([
  ["outside a notebook", () => vi.stubGlobal(inNotebook, undefined)],
  ["while a debugger is attached", () => vi.stubGlobal(debugging, true)],
])("a step has no time limit %s", (_, arrange) => {
  arrange();
  expect(simulate(busyFor(1_000, 2)).ended).toBe("step limit");
});
