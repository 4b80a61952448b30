import * as fc from "fast-check";
import { describe, expect, it } from "vitest";
import {
  explicit,
  flexible,
  majority,
  nodes,
  type NodeSet,
  type QuorumSystem,
} from "../../../../src/protocols/core/index.ts";
import { distanceFromQuorum } from "../../../../src/engine/monitoring/index.ts";
import { always } from "../../../support/always.ts";

/** The same quorums, not known to be a matter of counting. */
const withoutSizes = ({ name, acceptors, ...quorums }: QuorumSystem): QuorumSystem => ({
  name,
  acceptors,
  isPhase1Quorum: (members) => quorums.isPhase1Quorum(members),
  isPhase2Quorum: (members) => quorums.isPhase2Quorum(members),
});

it("distanceFromQuorum falls from 2 to -3 as five nodes with majority quorums fail", () => {
  const distance = (count: number) => distanceFromQuorum(nodes(5).slice(0, count), majority(nodes(5))).phase2;
  expect([5, 4, 3, 2, 1, 0].map(distance)).toEqual([2, 1, 0, -1, -2, -3]);
});

it("distanceFromQuorum gives the same result from quorum sizes as from enumeration", async () => {
  const systems = fc
    .tuple(fc.integer({ min: 1, max: 7 }), fc.nat(), fc.nat())
    .map(([count, first, second]) => {
      const phase1 = 1 + (first % count);
      const phase2 = Math.min(count, count + 1 - phase1 + (second % count));
      return flexible(nodes(count), { phase1, phase2 });
    });
  await always(
    fc.property(systems, fc.array(fc.boolean(), { minLength: 7, maxLength: 7 }), (quorums, answers) => {
      const responsive = quorums.acceptors.filter((node) => answers[node]);
      expect(distanceFromQuorum(responsive, withoutSizes(quorums))).toEqual(
        distanceFromQuorum(responsive, quorums),
      );
    }),
  );
});

describe("distanceFromQuorum on a 3 by 3 grid of quorums", () => {
  const rows = [0, 3, 6].map((first) => [first, first + 1, first + 2]);
  const columns = [0, 1, 2].map((first) => [first, first + 3, first + 6]);
  const grid = explicit({ acceptors: nodes(9), phase1: rows, phase2: columns });
  const without = (...silent: NodeSet) => nodes(9).filter((node) => !silent.includes(node));

  it("is 2 in both phases if all nodes respond", () => {
    expect(distanceFromQuorum(nodes(9), grid)).toEqual({ phase1: 2, phase2: 2 });
  });

  it("depends on which nodes are silent, not only on how many", () => {
    expect(distanceFromQuorum(without(0, 1, 2), grid)).toEqual({ phase1: 1, phase2: -1 });
    expect(distanceFromQuorum(without(0, 3, 6), grid)).toEqual({ phase1: -1, phase2: 1 });
    expect(distanceFromQuorum(without(0, 1), grid)).toEqual({ phase1: 1, phase2: 0 });
  });

  it("is -3 in both phases if no node responds", () => {
    expect(distanceFromQuorum([], grid)).toEqual({ phase1: -3, phase2: -3 });
  });
});

it("distanceFromQuorum limits explicit quorums to 16 acceptors, but not majorities", () => {
  const many = explicit({ acceptors: nodes(17), phase1: [nodes(17)], phase2: [nodes(17)] });
  expect(() => distanceFromQuorum(nodes(17), many)).toThrow("at most 16 acceptors");
  expect(distanceFromQuorum(nodes(227), majority(nodes(227)))).toEqual({ phase1: 113, phase2: 113 });
});
