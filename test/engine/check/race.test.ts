import { expect, test } from "vitest";
import { racingExplorer } from "../../../src/engine/check/index.ts";
import { modelOf, send, timer } from "./sketch.ts";

// Node 2 sends itself ever higher numbers, which keeps the exact search in the dead-message analysis while the reduced one runs.
const model = modelOf(3, { symmetry: { nodes: [0, 1], idsUnder: [] } }, ({ n = 0 }, input, context) => {
  if (context.self !== 2) return [{}];
  if (input.kind === "message") return [{ n, round: input.message.n! }];
  return [{ n: n + 1 }, send(2, n), timer];
});

test("the reduced search does not start again without symmetry after its state limit", () => {
  const race = racingExplorer(model, { states: 20 }, false);
  const counts: number[] = [];
  const hasGivenUp = () => race.report().notes?.[0]?.includes("it reached the state limit");
  while (race.advance(1) && hasGivenUp() !== true) counts.push(race.report().reducedStates ?? 0);
  expect(hasGivenUp()).toBe(true);
  expect(counts.at(-1)).toBeGreaterThan(0);
  expect(counts).toEqual(counts.toSorted((a, b) => a - b));
});
