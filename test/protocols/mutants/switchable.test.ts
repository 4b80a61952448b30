import { runInNewContext } from "node:vm";
import { expect, it } from "vitest";
import { typedMutantsOf, withSwitches } from "./switchable.ts";

it("withSwitches behaves as the selected mutant, or as the original if none is selected", () => {
  const source = "const next = { ...state, n: state.n + 1 > 2 && state.isOpen ? 7 : 8 }; next.n";
  const mutants = typedMutantsOf(source);
  const run = (text: string, selected = -1): unknown =>
    runInNewContext(text, { state: { n: 1, isOpen: true }, isMutant: (n: number) => n === selected });
  const switchable = withSwitches(source, mutants, 10);
  expect(run(switchable)).toBe(8);
  expect(mutants.map(({ text }) => run(text))).toEqual([1, 8, 7, 7, 8]);
  expect(mutants.map((_, index) => run(switchable, 10 + index))).toEqual([1, 8, 7, 7, 8]);
});
