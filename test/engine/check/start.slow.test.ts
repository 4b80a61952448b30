import * as fc from "fast-check";
import { expect, test } from "vitest";
import { minimise, playIn, verify, walk } from "../../../src/tools/verify/index.ts";
import { modelNamed } from "../../../src/protocols/models.ts";
import {
  enabledActions,
  explore,
  initialOutcome,
  isWithin,
  outcomeAfter,
} from "../../../src/engine/check/index.ts";
import type { Script } from "../../../src/protocols/core/index.ts";
import { always } from "../../support/always.ts";
import { naiveExplorer } from "./naive.ts";
import { randomModel, type Nonsense } from "./random-model.ts";

test("a search from `startAfter` finds what the reference finds from the same state", async () => {
  await always(
    fc.property(randomModel, fc.array(fc.nat(), { minLength: 1, maxLength: 6 }), (random, picks) => {
      const { eventually: _, ...base } = random;
      fc.pre(isWithin(base, initialOutcome(base).state) && initialOutcome(base).broken === null);
      let startAfter: Script<Nonsense> = [];
      for (const pick of picks) {
        const actions = enabledActions(base, outcomeAfter(base, startAfter).state);
        const longer = startAfter.concat(actions[pick % actions.length] ?? []);
        if (outcomeAfter(base, longer).broken === null) startAfter = longer;
      }
      const model = { ...base, startAfter };
      const naive = naiveExplorer(model, { depth: 5, states: 600 });
      while (naive.advance(100));
      const { violation, states, ended } = naive.report();
      fc.pre(ended !== "state limit");
      const script = explore(model, { depth: 5 }).violation?.script;
      expect(script?.slice(startAfter.length).length).toBe(violation?.script.length);
      if (script) {
        expect(outcomeAfter(model, script).broken).not.toBeNull();
        return;
      }
      // An invariant that reads the messages turns the reductions off, so that the counts can be compared.
      const exact = explore({ ...model, invariants: [({ inFlight }) => inFlight.length >= 0] }, { depth: 5 });
      expect(exact.states).toBe(states);
    }),
    200,
  );
});

const model = modelNamed("naive-majority", { proposers: 3 });
const startAfter = enabledActions(model, initialOutcome(model).state).slice(-1);

test.each(Object.entries({ verify, walk }))(
  "%s reports a counterexample that begins with `startAfter`, and replays without it",
  async (_, search) => {
    const { counterexample, bounds } = await search({ ...model, startAfter });
    expect(counterexample!.script.slice(0, 1)).toEqual(startAfter);
    expect(playIn(model, counterexample!.script).violation?.property).toBe("agreement");
    expect(bounds).toContain("every run begins with the 1 step of `startAfter`");
  },
);

test("minimise keeps the request that `startAfter` needs", () => {
  const started = { ...model, startAfter };
  expect(minimise(started, explore(started).violation!, {}).model.requests!.map(({ node }) => node)).toEqual([
    1, 2,
  ]);
});

test.each([
  [{ startAfter: [...startAfter, ...startAfter] }, "Action 2 of model.startAfter (request) is not possible"],
  [{ startAfter: explore(model).violation!.script }, 'already violates "agreement"'],
  [{ startAfter, time: { tick: 1 } }, "model.startAfter cannot be combined with model.time"],
  [{ startAfter: ["ask Bandra"] as never }, "must be an action of a script"],
])("explore rejects an invalid `startAfter` (%#)", (change, message) => {
  expect(() => explore({ ...model, ...change })).toThrow(message);
});

test.each(["start", "state", "restartAfter"])("a model may still have an extra field called %s", (name) => {
  expect(explore({ ...model, [name]: 1 }).ended).toBe("violation");
});
