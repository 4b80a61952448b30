import { runInNewContext } from "node:vm";
import * as fc from "fast-check";
import { expect, test } from "vitest";
import {
  dataKey,
  unfrozenCopy,
  copyOf,
  normalised,
  emptyArray,
  itemAt,
  withItem,
} from "../../../../src/protocols/core/index.ts";

const { data } = fc.letrec((tie) => ({
  data: fc.oneof(
    { depthSize: "small" },
    fc.constantFrom(null, 0, -0, 1, "a"),
    fc.array(tie("data"), { maxLength: 2 }),
    fc.dictionary(fc.constantFrom("a", "b", "7"), fc.option(tie("data"), { nil: undefined }), {
      noNullPrototype: true,
    }),
  ),
}));

test("copies and normalised data are what the model checker makes of the data, whatever came before", async () => {
  await fc.assert(
    fc.property(data, data, (value, before) => {
      const earlier = copyOf(before);
      expect(copyOf(value, earlier)).toStrictEqual(unfrozenCopy(value));
      expect(normalised(value, earlier)).toStrictEqual(unfrozenCopy(value));
      expect(dataKey(earlier)).toBe(dataKey(before));
    }),
    { seed: 1, numRuns: 500 },
  );
});

test("a copy shares the unchanged parts of an earlier copy", () => {
  const disk = { log: [{ term: 1 }], vote: { to: 0 } };
  const first = copyOf(disk);
  disk.log.push({ term: 2 });
  const second = copyOf(disk, first);
  expect([first.log.length, second.log.length]).toEqual([1, 2]);
  expect(second.vote).toBe(first.vote);
  expect(second.log[0]).toBe(first.log[0]);
});

test("a copy keeps the order of its own fields", () => {
  expect(Object.keys(copyOf({ a: 1, b: 2 }, { b: 2, a: 1 }))).toEqual(["a", "b"]);
});

test("maps, sets and objects are copied even if they come from another realm", () => {
  const original = runInNewContext("({ map: new Map([[1, [2]]]), set: new Set([3]) })") as {
    map: Map<number, number[]>;
    set: Set<number>;
  };
  const copy = copyOf(original);
  original.map.get(1)!.push(4);
  original.set.clear();
  expect(copy).toEqual({ map: new Map([[1, [2]]]), set: new Set([3]) });
});

test("fields with the names of built-in properties are ordinary fields", () => {
  const text = '{"__proto__":{"a":1},"constructor":null,"toString":[2]}';
  expect(JSON.stringify(copyOf(JSON.parse(text)))).toBe(text);
});

test("sparse arrays, instances of classes and circular data are shared", () => {
  const circular: { self?: object } = {};
  circular.self = circular;
  for (const shared of [withItem(emptyArray, 100, { term: 1 }), new Date(0), circular]) {
    expect(copyOf(shared)).toBe(shared);
  }
});

test("an item of a sparse array loses its undefined fields too", () => {
  const log = withItem<object>(emptyArray, 100, { term: 1, vote: undefined });
  expect(itemAt(copyOf(log), 100)).toStrictEqual({ term: 1 });
});
