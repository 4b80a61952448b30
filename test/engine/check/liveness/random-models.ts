import * as fc from "fast-check";
import { expect } from "vitest";
import {
  explore,
  initialOutcome,
  unmetIn,
  type Eventually,
  type Model,
} from "../../../../src/engine/check/index.ts";
import { isWithin } from "../../../../src/engine/check/reference/actions.ts";
import { always } from "../../../support/always.ts";
import { randomModel, type Nonsense } from "../random-model.ts";
import { naiveLiveness, type Verdict } from "./naive-liveness.ts";

const mood = fc.integer({ min: 0, max: 2 });

const ofMood: fc.Arbitrary<Eventually<Nonsense>> = fc
  .record({ wanted: mood, due: fc.option(mood, { nil: undefined }) })
  .map(({ wanted, due }) => ({
    name: "mood",
    holds: ({ nodes }) => nodes[0]!.state?.mood === wanted,
    ...(due === undefined ? {} : { whenever: ({ nodes }) => nodes.at(-1)!.state?.mood === due }),
  }));

/** Only a step that resets the timer can put this off forever, and such a step may change no state. */
const timerStops: Eventually<Nonsense> = {
  name: "no timer runs",
  holds: ({ nodes }) => nodes[0]!.timers.length === 0,
};

const eventually = fc.oneof(
  { weight: 3, arbitrary: ofMood },
  { weight: 1, arbitrary: fc.constant(timerStops) },
);

const withQuestion: fc.Arbitrary<Model<Nonsense>> = fc
  .record({
    model: randomModel,
    eventually,
    timers: fc.constantFrom("any moment", "when quiet", "off"),
    restart: fc.constantFrom("maybe never", "sooner or later"),
    fairness: fc.option(fc.array(fc.constantFrom("strong", "weak", "none"), { minLength: 4, maxLength: 4 }), {
      nil: undefined,
    }),
  })
  .map(({ model, eventually, timers, restart, fairness }) => {
    const { crashes, protocol, network } = model;
    // In a message set, `eventually` does not go with a choice on a message.
    const step: typeof protocol.step = (state, input, context) =>
      protocol.step(
        state,
        input,
        network?.kind === "set" && input.kind === "message"
          ? { ...context, choose: ([first]) => first! }
          : context,
      );
    return {
      ...model,
      protocol: { ...protocol, step },
      properties: [],
      stepInvariants: [],
      sometimes: [],
      eventually: [eventually],
      timers,
      ...(fairness && {
        fairness: ({ kind }) => fairness[["deliver", "timer", "request", "restart"].indexOf(kind)]!,
      }),
      ...(crashes && !crashes.permanent && { crashes: { ...crashes, restart } }),
    };
  });

/**
 * Compares the verdicts on random models with those of a naive reference, and plays each counterexample.
 *
 * @returns how many models there were with each verdict. Models that are too large for the reference are left out.
 */
export async function compareVerdicts(models: number): Promise<Readonly<Record<Verdict, number>>> {
  const seen: Record<Verdict, number> = { held: 0, violated: 0, "cut off": 0 };
  await always(
    fc.property(withQuestion, (model) => {
      if (!isWithin(model, initialOutcome(model).state)) return;
      const expected = naiveLiveness(model, model.eventually![0]!, { states: 25, conditions: 7 });
      if (expected === null) return;
      seen[expected]++;
      const { ended, violation } = explore(model);
      const found = violation !== null ? "violated" : ended === "runs cut off" ? "cut off" : "held";
      expect(found).toBe(expected);
      if (violation !== null) expect(unmetIn(model, violation.script, violation.loop)).not.toBeNull();
    }),
    models,
  );
  return seen;
}

/**
 * A message set allows every run of an unordered network, so it must not satisfy a property that the other violates. The
 * exception is a cycle that loses a message at a crashed node, which is fair only on the unordered network.
 *
 * @returns how many models had a violation to compare.
 */
export async function compareNetworks(models: number): Promise<number> {
  let compared = 0;
  await always(
    fc.property(withQuestion, fc.boolean(), (drawn, crashesForever) => {
      const { fairness: _, within: __, protocol, ...rest } = drawn;
      const model: Model<Nonsense> = {
        ...rest,
        protocol: {
          ...protocol,
          step: (state, input, context) =>
            protocol.step(state, input, { ...context, choose: ([first]) => first! }),
        },
        timers: "any moment",
        ...(crashesForever && { crashes: { most: Infinity }, eventually: [timerStops] }),
      };
      const { violation } = explore(
        {
          ...model,
          network: { kind: "unordered" },
          constraint: { name: "few messages", holds: ({ inFlight }) => inFlight.length <= 2 },
        },
        { states: 500 },
      );
      if (violation === null || violation.script.some(({ kind }) => kind === "drop")) return;
      const onSet = explore({ ...model, network: { kind: "set" } }, { states: 2_000 });
      if (onSet.violation === null && onSet.ended !== "exhausted") return;
      compared++;
      expect(onSet.violation).not.toBeNull();
    }),
    models,
  );
  return compared;
}
