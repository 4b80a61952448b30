import { array, integer, option, property, record, string as text } from "fast-check";
import { is, string } from "valibot";
import { expect, it } from "vitest";
import { emptyArray, withItem, withoutItem, type SparseArray } from "../../../src/protocols/core/index.ts";
import { sparseArray } from "../../../src/judge/core/shapes.ts";
import { always } from "../../support/always.ts";

const words = sparseArray(string());

it("the sparseArray schema accepts any array built by withItem and withoutItem", async () => {
  const step = record({ index: integer({ min: 0, max: 5_000 }), item: option(text()) });
  await always(
    property(array(step), (steps) => {
      const made = steps.reduce<SparseArray<string>>(
        (array, { index, item }) =>
          item === null ? withoutItem(array, index) : withItem(array, index, item),
        emptyArray,
      );
      expect(is(words, made)).toBe(true);
    }),
  );
});

it.each([
  ["items of the wrong type", { height: 0, root: { items: [7] } }],
  ["a list that ends with a hole", { height: 0, root: { items: ["a", null] } }],
  ["an oversized leaf", { height: 0, root: { items: Array<string>(17).fill("a") } }],
  ["leaves higher up than the height says", { height: 1, root: { items: ["a"] } }],
  ["branches where leaves should be", { height: 0, root: { trees: [{ items: ["a"] }] } }],
  ["an excessive height", { height: 9, root: null }],
])("the sparseArray schema rejects %s", (_, array) => {
  expect(is(words, array)).toBe(false);
});
