import * as fc from "fast-check";
import { expect, test } from "vitest";
import { explorer, initialOutcome, type Model, type Report } from "../../../../src/engine/check/index.ts";
import { naiveExplorer } from "../naive.ts";
import { isWithin } from "../../../../src/engine/check/reference/actions.ts";
import { always } from "../../../support/always.ts";
import { randomModel, type Nonsense } from "../random-model.ts";

const limits = { depth: 5 };

/** Lengths of time in ticks of 10 µs; 7 µs are no whole number of them. */
const length = fc.constantFrom(0, 7, 10, 20, 30);

const bounds = fc.record({
  tick: fc.constant(10),
  drift: fc.constantFrom(0, 0, 0.1, 0.5),
  delay: fc.record({ min: fc.constantFrom(5, 10), max: fc.constantFrom(10, 20, 25) }, { requiredKeys: [] }),
  pause: fc.constantFrom(0, 0, 10),
});

/** A random model whose timers take time, and whose steps may depend on the clock. */
const timedModel = fc
  .record({
    model: randomModel,
    time: bounds,
    spans: fc.array(fc.tuple(length, length), { minLength: 2, maxLength: 2 }),
    looks: fc.boolean(),
    until: fc.constantFrom(0, 20, 45),
  })
  .map(({ model, time, spans, looks, until }): Model<Nonsense> => {
    const { eventually: _, timers, ...rest } = model;
    const { protocol } = model;
    const step: typeof protocol.step = (state, input, context) => {
      const { state: next, effects } = protocol.step(state, input, context);
      const isLate = looks && context.now % 20 >= 10;
      return {
        state: isLate ? { ...next, heard: 3 } : next,
        effects: effects.map((effect) => {
          if (effect.kind !== "set-timer") return effect;
          const [one, other] = spans[effect.timer === "tick" ? 0 : 1]!;
          return { ...effect, after: { min: Math.min(one, other), max: Math.max(one, other) } };
        }),
      };
    };
    const isSet = model.network?.kind === "set";
    const { max: __, ...unlimited } = time.delay;
    return {
      ...rest,
      protocol: { ...protocol, step },
      timers: timers === "off" ? "off" : "any moment",
      time: {
        ...time,
        ...(isSet && { delay: unlimited }),
        ...((looks || until > 0) && { until: Math.max(20, until) }),
      },
    };
  });

function outcome(search: ReturnType<typeof explorer<Nonsense>>): Report<Nonsense> {
  while (search.advance(100));
  return search.report();
}

test("on timed models, the checker matches the reference in verdict, state count and depth", async () => {
  const seen = { held: 0, violated: 0, endless: 0 };
  await always(
    fc.property(timedModel, (model) => {
      if (!isWithin(model, initialOutcome(model).state)) return;
      const expected = outcome(naiveExplorer(model, { ...limits, states: 250 }));
      fc.pre(expected.ended !== "state limit");
      // Before its first state, the engine has one more: the paces of the clocks are still to be chosen.
      const more = model.time!.drift === 0 ? 0 : 1;
      const found = outcome(explorer(model, { depth: limits.depth + more }));
      expect(found.ended).toBe(expected.ended);
      if (expected.violation === null) {
        seen.held++;
        if (model.time!.until === undefined) seen.endless++;
        const { states, outside } = expected;
        expect(found).toMatchObject({ states: states + more, outside, violation: null });
        expect(found.sometimes.map(({ witness }) => witness?.length)).toEqual(
          expected.sometimes.map(({ witness }) => witness?.length),
        );
        return;
      }
      seen.violated++;
      const { property, script } = expected.violation;
      expect(found.violation).toMatchObject({ kind: "always", property });
      expect(found.violation!.script).toHaveLength(script.length);
    }),
    50,
  );
  expect(Math.min(...Object.values(seen))).toBeGreaterThan(2);
});
