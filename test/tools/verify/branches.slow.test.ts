import * as fc from "fast-check";
import { expect, test } from "vitest";
import { Branches, canBranch } from "../../../src/tools/verify/branches.ts";
import { localWalker, playIn, resultText, verify } from "../../../src/tools/verify/index.ts";
import { apply, explore, initialOutcome, StepFault } from "../../../src/engine/check/index.ts";
import { enabledActions, isWithin } from "../../../src/engine/check/reference/actions.ts";
import {
  broadcast,
  nodes,
  unchanged,
  type Model,
  type ProtocolTypes,
} from "../../../src/protocols/core/index.ts";
import { always } from "../../support/always.ts";
import { randomModel } from "../../engine/check/random-model.ts";
import { plantedBugs, rightProtocols } from "../../engine/mutants/own-protocols/bank.ts";

function batch<V extends ProtocolTypes>(model: Model<V>, branches = Infinity, seed = 1) {
  const search = new Branches(model, seed);
  search.advance(branches);
  return search.report();
}

test.each(plantedBugs.filter(({ model }) => canBranch(model)))(
  "Branches finds a short run for $protocol: $bug",
  ({ model }) => {
    const { violation } = batch(model);

    expect(violation!.script.length).toBeLessThanOrEqual(45);
    expect(playIn(model, violation!.script).violation?.property).toBe(violation!.property);
  },
);

test("Branches finds no violation in the correct protocols, and is deterministic for a seed", () => {
  for (const model of rightProtocols.filter(canBranch)) {
    const report = batch(model, 300);
    expect(report).toMatchObject({ violation: null, walks: 300 });
    expect(batch(model, 300)).toEqual(report);
    expect(batch(model, 300, 2)).not.toEqual(report);
  }
});

test("Branches reports only runs that the reference semantics allows, in random models", async () => {
  let violations = 0;
  await always(
    fc.property(randomModel, (model) => {
      if (!canBranch(model) || !isWithin(model, initialOutcome(model).state)) return;
      const { violation } = batch(model, 30);
      if (violation === null) return;
      violations++;
      let at = initialOutcome(model);
      for (const action of violation.script) {
        expect(enabledActions(model, at.state)).toContainEqual(action);
        at = apply(model, at.state, action);
      }
      expect(at.broken?.property).toBe(violation.property);
      expect(explore(model, { states: 500 }).ended).not.toBe("exhausted");
    }),
    300,
  );
  expect(violations).toBeGreaterThan(5);
});

/** Each of six nodes counts its timeouts and what it hears, so the states at depth 20 are far too many to search. */
const counters = (onTimeout: (count: number) => void = () => {}): Model<ProtocolTypes> => ({
  nodes: 6,
  protocol: {
    name: "counters",
    initial: () => 0,
    step(state, input) {
      if (input.kind === "message") return unchanged(Math.max(state as number, input.message as number));
      const count = (state as number) + 1;
      onTimeout(count);
      const again = { kind: "set-timer", timer: "tick", after: { min: 1, max: 1 } } as const;
      return { state: count, effects: [...broadcast(nodes(6), count), again] };
    },
  },
});

const deepBug: Model<ProtocolTypes> = {
  ...counters(),
  invariants: [
    { name: "below 9", holds: (system) => system.nodes.every(({ state }) => (state as number) < 9) },
  ],
};

test("verify runs the branching search beside a long search, which also checks invariants", async () => {
  const result = await verify(deepBug, { exact: true });

  expect(result.outcome).toMatchObject({ kind: "violated", property: "below 9" });
  expect(resultText(result)).toContain("Found by the branching search");
});

test("verify takes random walks instead if it is given walkers", async () => {
  expect(resultText(await verify(deepBug, { exact: true, walkers: [localWalker(deepBug, true)] }))).toContain(
    "Found by a random walk",
  );
});

test("Branches reports a step that throws as a StepFault", () => {
  const model = counters((count) => {
    if (count === 5) throw new Error("five");
  });

  expect(() => batch(model)).toThrow(StepFault);
});
