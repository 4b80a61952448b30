import { expect, test } from "vitest";
import { explore } from "../../../../src/engine/check/index.ts";
import { withInferredFilters } from "../../../../src/engine/check/reduced/inferred-filters.ts";
import { modelOf, send } from "../sketch.ts";
import { compareInferredFilters, reduce } from "./compare.ts";

type Observe = (memory: unknown) => unknown;

const observing = (observe: Observe) =>
  modelOf(1, { properties: [{ name: "any", initial: {}, observe, violation: () => null }] }, () => [{}]);

function forgiving(memory: unknown) {
  try {
    return { ...(memory as object), n: 1 };
  } catch {
    return memory;
  }
}

test.each<[string, boolean, Observe]>([
  ["returns its memory unread", false, (memory) => memory],
  ["replaces it", true, () => ({})],
  ["looks for a field", true, (memory) => ("n" in (memory as object) ? {} : memory)],
  ["asks whether it is a list", true, (memory) => (Array.isArray(memory) ? {} : memory)],
  ["catches the error of reading it", true, forgiving],
])("a property that %s is shown the event: %s", (_, isShown, observe) => {
  expect(withInferredFilters(observing(observe)).properties![0]!.sees!(0, send(0))).toBe(isShown);
});

test("a declared filter is refused if the property needs the event but catches the error of reading its memory", () => {
  const model = observing(forgiving);
  const properties = [{ ...model.properties![0]!, sees: () => false }];
  expect(() => explore({ ...model, properties })).toThrow("make `sees` return true");
});

test("inferred filters keep the states of the reference, on a sample of random protocols", () => {
  expect(compareInferredFilters(1, 40, 100)).toBeGreaterThan(10);
});

test("the search gives up if a memory stops being an object", () => {
  expect(reduce(observing(() => null))).toContain("no longer an object");
});
