import * as fc from "fast-check";
import { expect, test } from "vitest";
import {
  apply,
  initialOutcome,
  type Explorer,
  type Model,
  type Report,
} from "../../../src/engine/check/index.ts";
import { SafetyExplorer } from "../../../src/engine/check/explorer.ts";
import { isWithin } from "../../../src/engine/check/reference/actions.ts";
import { naiveExplorer } from "./naive.ts";
import { always } from "../../support/always.ts";
import { randomModel, type Nonsense } from "./random-model.ts";

/** Protocols that never stop sending have endless state spaces: a run is cut off here, alike in both. */
const limits = { depth: 7 };

function outcome(search: Explorer<Nonsense>): Report<Nonsense> {
  while (search.advance(100));
  return search.report();
}

/** What the reference makes of a script; the last outcome. */
function replay(model: Model<Nonsense>, script: Report<Nonsense>["sometimes"][number]["witness"]) {
  let at = initialOutcome(model);
  for (const action of script ?? []) at = apply(model, at.state, action);
  return at;
}

/** With it, each message has to arrive, as in the reference. */
const looksAtMessages = {
  name: "messages",
  holds: ({ inFlight }) => inFlight.length >= 0,
} satisfies NonNullable<Model<Nonsense>["invariants"]>[number];

const isOutsideFromTheStart = (model: Model<Nonsense>): boolean =>
  !isWithin(model, initialOutcome(model).state);

test("SafetyExplorer matches the reference checker in verdict, state count and depth", async () => {
  await always(
    fc.property(randomModel, (model) => {
      if (isOutsideFromTheStart(model)) return;
      const expected = outcome(naiveExplorer(model, { ...limits, states: 600 }));
      fc.pre(expected.ended !== "state limit");
      const found = outcome(new SafetyExplorer({ ...model, invariants: [looksAtMessages] }, limits));
      // Where nobody sees the messages, some need not arrive: then there are fewer states, with the same answers.
      const reduced = outcome(new SafetyExplorer(model, limits));
      expect(reduced.states).toBeLessThanOrEqual(found.states);
      expect(reduced.violation?.script.length).toBe(found.violation?.script.length);
      expect(found.ended).toBe(expected.ended);
      if (expected.violation === null) {
        expect(reduced.sometimes.map(({ witness }) => witness?.length)).toEqual(
          expected.sometimes.map(({ witness }) => witness?.length),
        );
        const { states, generated, depth, outside } = expected;
        expect(found).toMatchObject({ states, generated, depth, outside, violation: null });
        expect(found.sometimes.map(({ witness }) => witness?.length)).toEqual(
          expected.sometimes.map(({ witness }) => witness?.length),
        );
        return;
      }
      expect(found.violation).toMatchObject({
        kind: expected.violation.kind,
        property: expected.violation.property,
      });
      expect(found.violation!.script).toHaveLength(expected.violation.script.length);
      const end = replay(model, found.violation!.script);
      if (found.violation!.kind === "always") expect(end.broken?.problem).toBe(found.violation!.problem);
      else expect(model.eventually![0]!.holds(end.state)).toBe(false);
    }),
    60,
  );
});
