import { expect, test } from "vitest";
import { explore, type Model } from "../../../../src/engine/check/index.ts";
import { choose, type Property } from "../../../../src/protocols/core/index.ts";
import { modelOf, send, timer, type Sketch } from "../sketch.ts";
import { compareSymmetric } from "./compare-symmetric.ts";
import { reduce } from "./compare.ts";

const symmetry = { nodes: [0, 1], idsUnder: ["id"] };

/** Nodes 0 and 1 ask node 2 for a lock, and the first to arrive gets it. */
const lock = (rest: Partial<Model<Sketch>>) =>
  modelOf(3, rest, (state, input, { self }) => {
    if (input.kind !== "message") return self === 2 ? [state] : [state, send(2)];
    if (self !== 2) return [{ n: 1 }];
    return state.id === undefined ? [{ id: input.from }, send(input.from)] : [state];
  });

test("the reduced search expands only one of two states that mirror each other", () => {
  expect(reduce(lock({}))).toMatchObject({ ended: "exhausted", states: 3 });
  expect(reduce(lock({ symmetry }))).toMatchObject({ ended: "exhausted", states: 2 });
});

test("an invariant that fails only in the other one is not held", () => {
  const never = (node: number) =>
    lock({ symmetry, invariants: [({ nodes }) => nodes[node]!.state!.n !== 1] });
  expect(reduce(never(0))).toMatchObject({ ended: "violation" });
  expect(reduce(never(1))).toContain("An invariant distinguishes the nodes");
});

// Node 2 picks a peer, sends it a message that is ignored for now, and picks again. Only picking the same peer twice is a violation,
// and the search expands the state in which the second pick is the other peer.
test.each(["its receiver", "a property"])(
  "a message stays alive if %s reacts to it only in a mirrored state",
  (who) => {
    const property: Property<Sketch, { n: number; id: number }> = {
      name: "never the same twice",
      initial: { n: 0, id: 2 },
      observe(memory, node, event) {
        if (event.kind === "persist") return { n: memory.n + 1, id: event.value.id! };
        const isLate =
          event.kind === "message" && event.message.n === 0 && memory.n === 3 && memory.id === node;
        return (who === "a property" ? isLate : event.kind === "decide") ? { ...memory, n: 9 } : memory;
      },
      violation: ({ n }) => (n === 9 ? "it was" : null),
    };
    const model = modelOf(3, { symmetry, properties: [property] }, (state, input, context) => {
      const { n = 0 } = state;
      if (input.kind === "start") return context.self === 2 ? [state, timer] : [state];
      if (input.kind === "message")
        return n > input.message.n!
          ? [state, { kind: "decide", decision: 0 }]
          : [input.message.n === 1 ? { n: 1 } : state];
      const next = { n: n + 1, id: choose(context, [[0, 1], [2], [1, 0]][n]!) };
      const effects = [[timer], [send(state.id!), timer], who === "a property" ? [] : [send(next.id, 1)]][n]!;
      return [next, { kind: "persist", value: next }, ...effects];
    });
    expect(reduce(model)).toMatchObject({ ended: "violation" });
  },
);

test("the exact search ignores symmetry if a crash can interrupt a step", () => {
  const crashes = { most: 1 };
  expect(explore(lock({ symmetry, crashes })).states).toBe(explore(lock({ crashes })).states);
});

test("symmetry is refused or loses no state, on a sample of random protocols", () => {
  const { refused, withFewerStates } = compareSymmetric(1, 60);
  expect(refused).toBeGreaterThan(2);
  expect(withFewerStates).toBeGreaterThan(5);
});
