import * as fc from "fast-check";
import { expect, test } from "vitest";
import { explore, type Model } from "../../../src/engine/check/index.ts";
import { always } from "../../support/always.ts";
import { randomModel, type Nonsense } from "./random-model.ts";

/** The same question, asked so that nothing looks at what comes in. */
function unwatched(model: Model<Nonsense>): Model<Nonsense> {
  const { eventually: _, ...rest } = model;
  return {
    ...rest,
    // Timers that wait until it is quiet see dead messages.
    timers: model.timers === "off" ? "off" : "any moment",
    properties: model.properties!.slice(0, 1).map((property) => ({ ...property, watches: ["decide"] })),
    sometimes: model.sometimes!.filter((sometimes) => "event" in sometimes),
  };
}

test("dropping dead messages saves states, and preserves the verdict and the shortest runs", async () => {
  let [tried, saved] = [0, 0];
  await always(
    fc.property(randomModel, (random) => {
      tried++;
      const model = unwatched(random);
      const limits = { depth: 7, states: 20_000 };
      let whole;
      try {
        whole = explore({ ...model, deadMessages: "kept" }, limits);
      } catch (error) {
        expect(() => explore(model, limits)).toThrow((error as Error).message);
        return;
      }
      fc.pre(whole.ended !== "state limit");
      const reduced = explore(model, limits);
      expect(whole.deadMessages).toBe("kept");
      if (reduced.states < whole.states) expect(reduced.deadMessages).toBe("left out");
      expect(reduced.violation?.property).toBe(whole.violation?.property);
      expect(reduced.violation?.script.length).toBe(whole.violation?.script.length);
      if (whole.violation !== null) return;
      expect(reduced.sometimes.map(({ witness }) => witness?.length)).toEqual(
        whole.sometimes.map(({ witness }) => witness?.length),
      );
      expect(reduced.states).toBeLessThanOrEqual(whole.states);
      if (whole.ended === "exhausted") expect(reduced.ended).toBe("exhausted");
      saved += whole.states - reduced.states;
    }),
    750,
  );
  expect(saved).toBeGreaterThan(tried / 3);
});

test("a `when quiet` timer waits even for a dead message to be delivered", () => {
  const wait = { kind: "set-timer", timer: "t", after: { min: 1, max: 1 } } as const;
  const { sometimes } = explore({
    protocol: {
      name: "deaf",
      initial: () => 0,
      step: (state, { kind }) => ({
        state,
        effects: kind === "start" ? [{ kind: "send", to: 0, message: 1 }, wait] : [],
      }),
    },
    nodes: 1,
    timers: "when quiet",
    sometimes: [{ name: "it rings", event: (_, { kind }) => kind === "timer" }],
  });
  expect(sometimes[0]!.witness?.map(({ kind }) => kind)).toEqual(["deliver", "timer"]);
});
