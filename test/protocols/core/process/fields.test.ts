import * as fc from "fast-check";
import { expect, test } from "vitest";
import { frozenCopy, requirePlainData, sameData } from "../../../../src/protocols/core/index.ts";
import { dataOf, restore } from "../../../../src/protocols/core/process/fields.ts";

const leaf = fc.oneof(fc.integer({ min: 0, max: 12 }), fc.constantFrom("a", "b", null, true));
const { value } = fc.letrec<{ value: unknown }>((self) => ({
  value: fc.oneof(
    { maxDepth: 3 },
    leaf,
    fc.array(self("value"), { maxLength: 3 }),
    fc.dictionary(fc.constantFrom("x", "y.z", "0"), self("value"), { noNullPrototype: true }),
    fc.array(self("value"), { maxLength: 3 }).map((items) => new Set(items)),
    fc.array(fc.tuple(leaf, self("value")), { maxLength: 3 }).map((entries) => new Map(entries)),
  ),
}));
const field = fc.option(value, { nil: undefined });
const fields = fc.record({ a: field, b: field }, { requiredKeys: [], noNullPrototype: true });

test("any fields come back from their data, whatever the initial ones were and whatever was stored before", () => {
  fc.assert(
    fc.property(fields, fields, fields, fc.boolean(), (initial, earlier, current, isFrozen) => {
      const data = dataOf(current, initial, "sorted", dataOf(earlier, initial, "sorted"));
      requirePlainData(data);
      expect(data).toEqual(dataOf(current, initial, "sorted"));
      const restored = structuredClone(initial);
      restore(restored, isFrozen ? frozenCopy(data) : data);
      expect(sameData(restored, current)).toBe(true);
      expect(dataOf(restored, initial, "sorted", data)).toBe(data);
    }),
    { seed: 1, numRuns: 1_000 },
  );
});

test("a field that keeps the type of its initial value needs no note, as in the states that 0.5.0 stored", () => {
  const initial = { votes: new Set(), log: new Map(), leader: null };
  const data = { votes: [9, 10], log: [[1, "a"]], leader: 2 };
  restore(initial, data);
  expect(initial).toEqual({ votes: new Set([9, 10]), log: new Map([[1, "a"]]), leader: 2 });
  expect(dataOf(initial, { votes: new Set(), log: new Map(), leader: null }, "sorted")).toEqual(data);
});
