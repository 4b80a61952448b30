import * as fc from "fast-check";
import { describe, expect, it } from "vitest";
import {
  emptyArray,
  endOf,
  fromIndex,
  itemAt,
  itemsFrom,
  sparseDifference,
  withItem,
  withoutItem,
  type SparseArray,
} from "../../../src/protocols/core/index.ts";
import { always } from "../../support/always.ts";

const arrayOf = (entries: Iterable<readonly [number, string]>): SparseArray<string> => {
  let array: SparseArray<string> = emptyArray;
  for (const [index, item] of entries) array = withItem(array, index, item);
  return array;
};

const filled = (count: number) =>
  arrayOf(Array.from({ length: count }, (_, index) => [index, `item ${index}`] as const));

describe("a sparse array", () => {
  it("holds items at any indices, and null elsewhere", () => {
    const array = arrayOf([
      [3, "three"],
      [70_000, "seventy thousand"],
    ]);
    expect([3, 4, 70_000, 5_000_000, -1].map((index) => itemAt(array, index))).toEqual([
      "three",
      null,
      "seventy thousand",
      null,
      null,
    ]);
    expect(itemsFrom(array, 4)).toEqual([{ index: 70_000, item: "seventy thousand" }]);
    expect(endOf(array)).toBe(70_001);
    expect(endOf(emptyArray)).toBe(0);
  });

  it("stores low indices in a single leaf", () => {
    expect(
      arrayOf([
        [0, "a"],
        [2, "c"],
      ]),
    ).toEqual({ height: 0, root: { items: ["a", null, "c"] } });
  });

  it("rejects a negative or fractional index", () => {
    expect(() => withItem(emptyArray, -1, "x")).toThrow(RangeError);
    expect(() => withItem(emptyArray, 0.5, "x")).toThrow("got 0.5");
  });

  it("shares unchanged subtrees between versions", () => {
    const before = filled(4_096);
    const after = withItem(before, 4_000, "changed");
    const [left, right] = [before.root, after.root];
    if (left === null || right === null || !("trees" in left) || !("trees" in right)) expect.fail();
    expect(left.trees.filter((tree, place) => tree !== right.trees[place])).toHaveLength(1);
  });
});

const index = fc.oneof(fc.integer({ min: 0, max: 40 }), fc.integer({ min: 0, max: 100_000 }));
const change = fc.oneof(
  fc.record({ kind: fc.constant("with" as const), index, item: fc.string({ maxLength: 2 }) }),
  fc.record({ kind: fc.constant("without" as const), index }),
  fc.record({ kind: fc.constant("from" as const), index }),
);

it("a sparse array behaves like a Map, and equal contents have equal representations", async () => {
  await always(
    fc.property(fc.array(change, { maxLength: 40 }), index, (changes, start) => {
      const model = new Map<number, string>();
      let array: SparseArray<string> = emptyArray;
      for (const change of changes) {
        if (change.kind === "with") {
          array = withItem(array, change.index, change.item);
          model.set(change.index, change.item);
        } else if (change.kind === "without") {
          array = withoutItem(array, change.index);
          model.delete(change.index);
        } else {
          array = fromIndex(array, change.index);
          for (const key of model.keys()) if (key < change.index) model.delete(key);
        }
      }
      const entries = [...model].sort(([a], [b]) => a - b);
      expect(itemsFrom(array, start)).toEqual(
        entries.filter(([at]) => at >= start).map(([at, item]) => ({ index: at, item })),
      );
      expect(endOf(array)).toBe((entries.at(-1)?.[0] ?? -1) + 1);
      for (const [at, item] of entries) expect(itemAt(array, at)).toBe(item);
      expect(array).toEqual(arrayOf(entries));
    }),
  );
});

describe("sparseDifference", () => {
  it("lists the items that were set and removed", () => {
    const before = filled(40);
    const after = fromIndex(withItem(withItem(before, 12, "another"), 5_000, "far away"), 2);
    expect(sparseDifference(before, after)).toEqual({
      set: [
        { index: 12, item: "another" },
        { index: 5_000, item: "far away" },
      ],
      gone: [0, 1],
    });
    expect(sparseDifference(before, before)).toEqual({ set: [], gone: [] });
  });

  it("is enough to rebuild the new version from the old", async () => {
    const near = fc.oneof(
      fc.record({ kind: fc.constantFrom("with", "without"), index: fc.nat(600) }),
      fc.record({ kind: fc.constant("from"), index: fc.nat(100) }),
    );
    await always(
      fc.property(fc.nat(300), fc.array(near, { maxLength: 60 }), (count, changes) => {
        const before = filled(count);
        let after = before;
        for (const { kind, index } of changes) {
          if (kind === "with") after = withItem(after, index, `new ${index}`);
          else after = kind === "without" ? withoutItem(after, index) : fromIndex(after, index);
        }
        const { set, gone } = sparseDifference(before, after);
        let rebuilt = before;
        for (const index of gone) rebuilt = withoutItem(rebuilt, index);
        for (const { index, item } of set) rebuilt = withItem(rebuilt, index, item);
        expect(itemsFrom(rebuilt)).toEqual(itemsFrom(after));
      }),
    );
  });

  it("is fast on large arrays that share most subtrees", () => {
    const before = filled(100_000);
    const after = withItem(before, 77_777, "x");
    const started = process.threadCpuUsage().user;
    for (let nth = 0; nth < 100; nth++) sparseDifference(before, after);
    expect(process.threadCpuUsage().user - started).toBeLessThan(300_000);
  });
});
