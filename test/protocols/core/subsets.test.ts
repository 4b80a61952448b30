import { expect, test } from "vitest";
import { subsetsOfSize } from "../../../src/protocols/core/index.ts";

test.each([
  [0, [""]],
  [2, ["ab", "ac", "ad", "bc", "bd", "cd"]],
  [4, ["abcd"]],
  [5, []],
])("subsetsOfSize lists the subsets with %i of four items", (size, expected) => {
  expect(Array.from(subsetsOfSize(["a", "b", "c", "d"], size), (subset) => subset.join(""))).toEqual(
    expected,
  );
});
