import * as fc from "fast-check";
import { expect, test } from "vitest";
import {
  apply,
  explore,
  explorer,
  initialOutcome,
  type Model,
  type Report,
  type SystemState,
} from "../../../src/engine/check/index.ts";
import { isWithin } from "../../../src/engine/check/reference/actions.ts";
import { naiveExplorer } from "./naive.ts";
import { always } from "../../support/always.ts";
import { pinger, type Pinger } from "./pinger.ts";
import { randomModel, type Nonsense } from "./random-model.ts";

const mood = fc.integer({ min: 0, max: 2 });

const withRules = fc
  .record({
    model: randomModel,
    mood,
    messages: fc.integer({ min: 1, max: 4 }),
    bound: mood,
    isBounded: fc.boolean(),
  })
  .map(({ model, mood, messages, bound, isBounded }): Model<Nonsense> => {
    const { eventually: _, ...rest } = model;
    return {
      ...rest,
      properties: [],
      invariants: [
        ({ nodes }) => nodes.some(({ state }) => state?.mood !== mood),
        { name: "few messages", holds: ({ inFlight }) => inFlight.length < messages },
      ],
      ...(isBounded && { constraint: ({ nodes }) => nodes.at(-1)!.state?.mood !== bound }),
    };
  });

function outcome(search: ReturnType<typeof explorer<Nonsense>>): Report<Nonsense> {
  while (search.advance(100));
  return search.report();
}

test("`invariants` and `constraint` give the same results as in the reference checker", async () => {
  const seen = { held: 0, violated: 0, cut: 0 };
  await always(
    fc.property(withRules, (model) => {
      if (!isWithin(model, initialOutcome(model).state)) return;
      const expected = outcome(naiveExplorer(model, { depth: 5, states: 400 }));
      fc.pre(expected.ended !== "state limit");
      const found = outcome(explorer(model, { depth: 5 }));
      expect(found.ended).toBe(expected.ended);
      const { states, outside, violation } = expected;
      if (violation === null) {
        seen.held++;
        if (outside > 0) seen.cut++;
        expect(found).toMatchObject({ states, outside, violation: null });
        return;
      }
      seen.violated++;
      expect(found.violation?.script).toHaveLength(violation.script.length);
      let last = initialOutcome(model);
      for (const action of found.violation!.script) last = apply(model, last.state, action);
      expect(last.broken?.property).toBe(found.violation!.property);
    }),
    80,
  );
  expect(Math.min(...Object.values(seen))).toBeGreaterThan(2);
});

test("an unnamed invariant is reported by its source text", () => {
  const { violation } = explore(
    pinger({ invariants: [({ nodes }: SystemState<Pinger>) => nodes.length > 9] }),
  );
  expect(violation).toMatchObject({ property: "nodes.length > 9", script: [] });
});
