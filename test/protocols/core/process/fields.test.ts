import * as fc from "fast-check";
import { expect, test } from "vitest";
import { frozenCopy, requirePlainData } from "../../../../src/protocols/core/index.ts";
import { dataOf } from "../../../../src/protocols/core/process/fields.ts";
import { Helpers } from "../../../../src/protocols/core/process/helpers.ts";
import { restore } from "../../../../src/protocols/core/process/restore.ts";

class Outbox {
  items: unknown;

  constructor(items: unknown) {
    this.items = items;
  }
}
const conversion = { helpers: new Helpers("Node") };

const leaf = fc.oneof(
  fc.integer({ min: 0, max: 12 }),
  fc.constantFrom("a", "Infinity", null, true, Infinity, -Infinity),
);
const { value } = fc.letrec<{ value: unknown }>((self) => ({
  value: fc.oneof(
    { maxDepth: 3 },
    leaf,
    fc.array(self("value"), { maxLength: 3 }),
    fc.dictionary(fc.constantFrom("x", "y.z", "0"), self("value"), { noNullPrototype: true }),
    fc.array(self("value"), { maxLength: 3 }).map((items) => new Set(items)),
    self("value").map((items) => new Outbox(items)),
    fc.array(fc.tuple(leaf, self("value")), { maxLength: 3 }).map((entries) => new Map(entries)),
  ),
}));
const field = fc.option(value, { nil: undefined });
const fields = fc.record({ a: field, b: field }, { requiredKeys: [], noNullPrototype: true });

/** Spells out the types and orders that `toEqual` ignores. */
function inOrder(data: unknown): unknown {
  if (data instanceof Set || data instanceof Map) return [data.constructor.name, ...[...data].map(inOrder)];
  if (typeof data !== "object" || data === null) return data;
  if (Array.isArray(data)) return data.map(inOrder);
  const parts = Object.entries(data).map(([key, part]) => [key, inOrder(part)]);
  return { ...Object.fromEntries(parts), isHelper: data instanceof Outbox };
}

test("any fields come back from their data, with their types and orders, whatever the initial ones were and whatever was stored before", async () => {
  await fc.assert(
    fc.property(fields, fields, fields, fc.boolean(), (initial, earlier, current, isFrozen) => {
      const data = dataOf(current, initial, conversion, dataOf(earlier, initial, conversion));
      requirePlainData(data);
      expect(data).toEqual(dataOf(current, initial, conversion));
      const restored = {};
      restore(restored, dataOf(initial, {}, conversion), conversion);
      const stored = isFrozen ? frozenCopy(data) : data;
      restore(restored, stored, conversion);
      expect(inOrder(restored)).toEqual(inOrder(current));
      expect(dataOf(restored, initial, conversion, stored)).toBe(stored);
    }),
    { seed: 1, numRuns: 1_000 },
  );
});

test("a field that keeps the type of its initial value needs no note, as in the states that 0.5.0 stored", () => {
  const initial = { votes: new Set(), log: new Map(), leader: null };
  const data = { votes: [9, 10], log: [[1, "a"]], leader: 2 };
  restore(initial, data, conversion);
  expect(initial).toEqual({ votes: new Set([9, 10]), log: new Map([[1, "a"]]), leader: 2 });
  expect(dataOf(initial, { votes: new Set(), log: new Map(), leader: null }, conversion)).toEqual(data);
});
