import * as fc from "fast-check";
import { expect, it } from "vitest";
import { always } from "../../support/always.ts";
import { nodes, withNode, type NodeSet } from "../../../src/protocols/core/index.ts";

const gather = (members: readonly number[]): NodeSet => members.reduce<NodeSet>(withNode, []);

it("withNode builds the same sorted set in any insertion order", async () => {
  expect(gather([2, 0, 1])).toEqual(gather([1, 2, 0]));
  await always(
    fc.property(fc.array(fc.nat(20)), (members) => {
      expect(gather(members)).toEqual([...new Set(members)].sort((a, b) => a - b));
    }),
  );
});

it("withNode returns the same array if the node is already in it", () => {
  const set = gather([0, 3]);
  expect(withNode(set, 3)).toBe(set);
});

it("nodes numbers the nodes from 0, and rejects a count of 0", () => {
  expect(nodes(3)).toEqual([0, 1, 2]);
  expect(() => nodes(0)).toThrowErrorMatchingInlineSnapshot(
    `[RangeError: The number of nodes must be a positive integer; got 0.]`,
  );
});
