import * as fc from "fast-check";
import { expect, test } from "vitest";
import { registerPaxos } from "../../../src/protocols/register-paxos/index.ts";
import { explore, initialOutcome, ModelFault, type Model } from "../../../src/engine/check/index.ts";
import { isWithin } from "../../../src/engine/check/reference/actions.ts";
import type { Property, ProtocolTypes } from "../../../src/protocols/core/index.ts";
import { always } from "../../support/always.ts";
import { randomModel } from "./random-model.ts";

function facts<V extends ProtocolTypes>(
  model: Model<V>,
  change: (property: Property<V>) => Property<V>,
): object {
  const { states, ended, violation } = explore(
    { ...model, properties: model.properties!.map(change) },
    { depth: 7 },
  );
  return { states, ended, violation };
}

test("a property with `sees` gets the same verdict as one that ignores the other events", async () => {
  await always(
    fc.property(randomModel, fc.nat(2), (model, blindAt) => {
      fc.pre(isWithin(model, initialOutcome(model).state));
      type One = NonNullable<typeof model.properties>[number];
      const ignoring = (property: One): One => ({
        ...property,
        observe: (memory, node, event) => (node === blindAt ? memory : property.observe(memory, node, event)),
      });
      const saying = (property: One): One => ({ ...ignoring(property), sees: (node) => node !== blindAt });
      expect(facts(model, saying)).toEqual(facts(model, ignoring));
    }),
    40,
  );
});

test.each(["put", "get", "put-ok", "get-ok"])(
  "explore rejects a `sees` that hides %s, which the property needs",
  (kind) => {
    const model = registerPaxos(2);
    const properties = model.properties!.map((property): typeof property => ({
      ...property,
      sees: (_, event) => !("message" in event && event.message.kind === kind),
    }));
    expect(() => explore({ ...model, properties })).toThrow(ModelFault);
  },
);
