import * as fc from "fast-check";
import { expect, test } from "vitest";
import {
  ChangedModelError,
  explorer,
  initialOutcome,
  type Explorer,
  type Model,
} from "../../../src/engine/check/index.ts";
import { isWithin } from "../../../src/engine/check/reference/actions.ts";
import type { ProtocolTypes } from "../../../src/protocols/core/index.ts";
import { separateRoles } from "../../../src/protocols/single-decree/index.ts";
import { always } from "../../support/always.ts";
import { neverDecides, pinger } from "./pinger.ts";
import { randomModel, withListener } from "./random-model.ts";

function ended<V extends ProtocolTypes>(search: Explorer<V>): Explorer<V> {
  while (search.advance(1_000));
  return search;
}

/** What the search finds, without its effort. */
function facts<V extends ProtocolTypes>(search: Explorer<V>): object {
  const { bytes: _, handlerCalls: __, ...found } = search.report();
  return found;
}

/** Stops at so many states, as data, and goes on. Null if there are fewer states. */
function inTwoParts<V extends ProtocolTypes>(model: Model<V>, states: number): Explorer<V> | null {
  const first = ended(explorer(model, { states, depth: 7 }));
  if (first.report().ended !== "state limit") return null;
  return ended(explorer(model, { depth: 7 }, structuredClone(first.save!()!)));
}

test("a saved and resumed search gives the same result as an uninterrupted one", async () => {
  let count = 0;
  await always(
    fc.property(randomModel, fc.integer({ min: 1, max: 60 }), fc.boolean(), (random, states, hasListener) => {
      fc.pre(isWithin(random, initialOutcome(random).state));
      const { eventually: _, ...safe } = random;
      const { model: quiet, listener } = withListener(safe);
      const model = hasListener && listener > 0 ? { ...quiet, listeners: [listener] } : safe;
      const resumed = inTwoParts(model, states);
      if (resumed === null) return;
      count++;
      expect(facts(resumed)).toEqual(facts(ended(explorer(model, { depth: 7 }))));
    }),
    200,
  );
  expect(count).toBeGreaterThan(50);
});

test("a saved and resumed search gives the same result with symmetry reduction", () => {
  const model = separateRoles({
    acceptors: 3,
    proposers: 2,
    ballots: 2,
    nacks: "unsaid",
    acceptorsAre: "alike",
  });
  expect(facts(inTwoParts(model, 40)!)).toEqual(facts(ended(explorer(model, { depth: 7 }))));
});

test("resuming a search rejects a model that has changed", () => {
  const properties = [neverDecides];
  const saved = ended(explorer(pinger({ properties }), { states: 3 })).save!()!;
  const resume = (model: Model<never>) => (): unknown => explorer(model, {}, saved);
  const changed = (changes: object, answer?: Parameters<typeof pinger>[1]): Model<never> =>
    pinger({ properties, ...changes }, answer) as unknown as Model<never>;
  expect(resume(changed({}))).not.toThrow();
  expect(resume(changed({ nodes: 3 }))).toThrow("`nodes` of the model has changed");
  expect(resume(changed({ crashes: { most: 1 } }))).toThrow(ChangedModelError);
  expect(resume(changed({}, (state) => ({ state, effects: [] })))).toThrowErrorMatchingInlineSnapshot(
    `[ChangedModelError: the protocol's behaviour has changed since the search was saved; start a new search.]`,
  );
  const other = { ...neverDecides, observe: (): unknown => 1 };
  expect(resume(changed({ properties: [other] }))).toThrow("a property has changed");
});
