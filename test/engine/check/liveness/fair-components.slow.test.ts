import * as fc from "fast-check";
import { expect, test } from "vitest";
import { fairComponents, type FairGraph } from "../../../../src/engine/check/liveness/fair-components.ts";
import { always } from "../../../support/always.ts";
import { naiveFairStates } from "./naive-fairness.ts";

interface Drawn {
  readonly to: number;
  readonly demanded: readonly number[];
  readonly met: readonly number[];
}

const conditions = fc.subarray([0, 1, 2, 3], { minLength: 0, maxLength: 2 });

const randomGraph: fc.Arbitrary<FairGraph> = fc.integer({ min: 1, max: 9 }).chain((size) => {
  const edge = fc.record<Drawn>({
    to: fc.integer({ min: 0, max: size - 1 }),
    demanded: fc.oneof({ weight: 3, arbitrary: fc.constant([]) }, conditions),
    met: fc.oneof({ weight: 2, arbitrary: fc.constant([]) }, conditions),
  });
  const state = fc.record({
    demanded: fc.oneof({ weight: 1, arbitrary: fc.constant([]) }, conditions),
    edges: fc.array(edge, { maxLength: 3 }),
  });
  return fc.array(state, { minLength: size, maxLength: size }).map((states) => {
    const edges = states.flatMap((one) => one.edges);
    const starts = states.map((_, index) => states.slice(0, index).flatMap((one) => one.edges).length);
    return {
      size,
      starts: Int32Array.from([...starts, edges.length]),
      targets: Int32Array.from(edges, ({ to }) => to),
      demandedAt: (at) => states[at]!.demanded,
      demandedBy: (at) => edges[at]!.demanded,
      metBy: (at) => edges[at]!.met,
    };
  });
});

test("fairComponents agrees with brute force on 5,000 random graphs", async () => {
  let found = 0;
  await always(
    fc.property(randomGraph, (graph) => {
      const states = Array.from({ length: graph.size }, (_, state) => state);
      const parts = fairComponents(graph, states);
      const expected = naiveFairStates(graph, states);
      found += expected.size === 0 || expected.size === graph.size ? 0 : 1;
      expect(parts.flatMap((part) => part.states).sort((a, b) => a - b)).toEqual(
        [...expected].sort((a, b) => a - b),
      );
    }),
    5_000,
  );
  expect(found).toBeGreaterThan(1_000);
});
