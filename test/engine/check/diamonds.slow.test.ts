import * as fc from "fast-check";
import { expect, test } from "vitest";
import { initialOutcome, type Model } from "../../../src/engine/check/index.ts";
import { flatten } from "../../../src/engine/check/engine/search-tables.ts";
import { ProtocolSpace } from "../../../src/engine/check/engine/protocol-space.ts";
import { Search } from "../../../src/engine/check/engine/search.ts";
import type { Space } from "../../../src/engine/check/engine/space.ts";
import { isWithin } from "../../../src/engine/check/reference/actions.ts";
import { always } from "../../support/always.ts";
import { randomModel, withListener, type Nonsense } from "./random-model.ts";

/** Computes every step: it does not ask how a state was reached. */
function withoutShortcuts<Step>(space: Space<Step>): Space<Step> {
  return {
    begin: (sink) => space.begin(sink),
    expand: (vector, length, sink) => space.expand(vector, length, sink),
    script: (steps) => space.script(steps),
    bytes: 0,
  };
}

/** All that a search finds out, and how many steps it did not need to compute. */
function found(model: Model<Nonsense>, prepare: <Step>(space: Space<Step>) => Space<Step>, isSeen = true) {
  const states: string[] = [];
  const space = new ProtocolSpace(model);
  const { monitorSlot, budgetSlot } = space.tables;
  // The ids of memories and budgets follow the order in which steps are computed.
  const names = [new Map<number, number>(), new Map<number, number>()] as const;
  const search = new Search(
    prepare(space),
    { depth: 7, states: 2_000 },
    {
      ...(isSeen && { onExpanded() {} }),
      onDiscovered(vector, _length, { state }) {
        const memory = nameOf(names[0], vector[monitorSlot]!);
        const budget = nameOf(names[1], vector[budgetSlot]!);
        const others = flatten(space.tables, vector).fill(0, monitorSlot, budgetSlot + 1);
        states.push(`${others.join(" ")}, ${memory}, ${budget}, from ${state}`);
      },
    },
  );
  let known = 0;
  const count = search.known.bind(search);
  search.known = (actionCode: number, actionId: number, times: number) => {
    known += times;
    count(actionCode, actionId, times);
  };
  const offer = search.offer.bind(search);
  search.offer = (...offered) => {
    known--;
    offer(...offered);
  };
  while (search.advance(1_000));
  const { generated, outsideSteps, ended, violation, witnesses, depth } = search;
  return { known, facts: { states, generated, outsideSteps, ended, violation, witnesses, depth } };
}

function nameOf(names: Map<number, number>, id: number): number {
  if (!names.has(id)) names.set(id, names.size);
  return names.get(id)!;
}

const unwatched = (model: Model<Nonsense>): Model<Nonsense> => ({
  ...model,
  // With a property that watches all messages, hardly any two steps are independent.
  properties: model.properties!.slice(0, 1).map((property) => ({ ...property, watches: ["decide"] })),
});

test.each([
  ["nodes that all do something", (model: Model<Nonsense>) => model],
  ["a property that sees decisions only", unwatched],
  [
    "a listener",
    (model: Model<Nonsense>) => {
      const { model: quiet, listener } = withListener(unwatched(model));
      return { ...quiet, listeners: listener > 0 ? [listener] : [] };
    },
  ],
])("skipping transitions to known states does not change the search result: %s", async (_, change) => {
  let saved = 0;
  await always(
    fc.property(randomModel, (random) => {
      fc.pre(isWithin(random, initialOutcome(random).state));
      const model = change(random);
      const all = found(model, withoutShortcuts);
      fc.pre(all.facts.ended !== "state limit");
      const fewer = found(model, (space) => space);
      expect(fewer.facts).toEqual(all.facts);
      // Where nobody looks at each state, the core stores them itself.
      expect(found(model, (space) => space, false).facts).toEqual(all.facts);
      expect(all.known).toBe(0);
      saved += fewer.known;
    }),
    60,
  );
  expect(saved).toBeGreaterThan(200);
});
