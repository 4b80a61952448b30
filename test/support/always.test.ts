import * as fc from "fast-check";
import { afterEach, expect, test, vi } from "vitest";
import { always, alwaysInTurn } from "./always.ts";
import { takeRowsLeftOut, turnVariable } from "./turns.ts";

afterEach(() => {
  vi.unstubAllEnvs();
  takeRowsLeftOut();
});

function examplesOf(check: typeof always | typeof alwaysInTurn, turn: string): readonly number[] {
  vi.stubEnv(turnVariable, turn);
  const examples: number[] = [];
  check(
    fc.property(fc.nat(), (example) => void examples.push(example)),
    30,
  );
  return examples;
}

test("three turns of alwaysInTurn try the examples of always, each once", () => {
  const all = examplesOf(always, "0");
  for (const turn of [0, 1, 2])
    expect(examplesOf(alwaysInTurn, String(turn))).toEqual(all.filter((_, nth) => nth % 3 === turn));
  expect(examplesOf(alwaysInTurn, "all")).toEqual(all);
});

test.each(["0", "1", "2"])("alwaysInTurn shrinks a counterexample in turn %s", (turn) => {
  vi.stubEnv(turnVariable, turn);
  expect(() =>
    alwaysInTurn(
      fc.property(fc.nat(), (example) => example < 1_000),
      30,
    ),
  ).toThrow("Counterexample: [1000]");
});
