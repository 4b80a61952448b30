import { describe, expect, test } from "vitest";
import { explore, interruptWhen, type Model } from "../../../../src/engine/check/index.ts";
import { ReducedSearch } from "../../../../src/engine/check/reduced/reduced-search.ts";
import { withNode } from "../../../../src/protocols/core/index.ts";
import { modelOf, send, type Sketch } from "../sketch.ts";
import { reduce } from "./compare.ts";

/** Node 0 sends one message. Node 1 counts its arrivals up to `max`, and decides on the second. */
const counting = (rest: Partial<Model<Sketch>>, max = 2, onArrival = (n: number) => n + 1) =>
  modelOf(2, rest, ({ n = 0 }, input, { self }) => {
    if (input.kind === "start") return self === 0 ? [{ n }, send(1)] : [{ n }];
    const next = { n: Math.min(max, onArrival(n)) };
    return n === 1 ? [next, { kind: "decide", decision: 0 }] : [next];
  });

const onceOnly: Partial<Model<Sketch>> = { invariants: [({ nodes }) => nodes[1]!.state!.n! < 2] };
const duplicating = { network: { kind: "unordered", duplication: 1 } } as const;

describe.each<[string, Partial<Model<Sketch>>, object]>([
  ["a violation", onceOnly, { violation: { script: [{ kind: "duplicate" }, { kind: "deliver" }] } }],
  [
    "a witness",
    { sometimes: [{ name: "decides", event: (_, { kind }) => kind === "decide" }] },
    { sometimes: [{ witness: [{ kind: "duplicate" }, { kind: "deliver" }] }] },
  ],
  [
    "a property's only event",
    {
      properties: [{ name: "any", initial: 0, watches: ["decide"], observe: () => 0, violation: () => null }],
    },
    { ended: "exhausted", gaps: [] },
  ],
])("if %s needs a duplicate, ReducedSearch", (_, question, expected) => {
  test("reports it on a network that duplicates", () => {
    expect(reduce(counting({ ...question, ...duplicating }))).toMatchObject(expected);
  });

  test("gives up on one that does not", () => {
    expect(reduce(counting(question))).toContain("the model's own network");
  });
});

describe("ReducedSearch", () => {
  test("gives up on a cloud that never stops growing", () => {
    const seen = new Set<number>();
    const model = counting({}, Infinity, (n) => {
      seen.add(n);
      return n + 1;
    });
    expect(reduce(model)).toContain("keeps reaching new states");
    // If a list grows with each duplicate, the cost is quadratic in this number.
    expect(seen.size).toBeLessThan(250);
  });

  test("gives up on a predicate that reads the network", () => {
    expect(reduce(counting({ invariants: [({ inFlight }) => inFlight.length < 9] }))).toContain(
      "reads more of the state",
    );
  });

  test("gives up on a predicate that reads the network and catches errors", () => {
    const holds = (state: { inFlight: readonly unknown[] }) => {
      try {
        return state.inFlight.length > 0;
      } catch {
        return true;
      }
    };
    expect(reduce(counting({ invariants: [holds] }))).toContain("reads more of the state");
  });

  test("gives up on a step that throws after a duplicate, and quotes the error", () => {
    expect(reduce(counting(onceOnly, 2, (n) => (n === 0 ? 1 : expect.fail("twice"))))).toMatch(
      /may be unreachable.*twice/,
    );
  });

  test("gives up on a listener that replies", () => {
    const model = modelOf(2, { listeners: [1] }, (state, { kind }, { self }) =>
      (kind === "start") === (self === 0) ? [state, send(1 - self)] : [state],
    );
    expect(reduce(model)).toContain("`listeners` sends a message");
  });

  test("keeps a replayed violation if a deadline passes right afterwards", () => {
    const search = new ReducedSearch(counting({ ...onceOnly, ...duplicating }));
    interruptWhen(
      () => search.report().violation !== null,
      () => search.advance(Infinity),
    );
    expect(search.report().ended).toBe("violation");
  });

  test("rejects a step that keeps state outside its arguments", () => {
    let highest = 0;
    expect(() => reduce(counting({}, 3, (n) => 1 + (highest = Math.max(highest, n))))).toThrow(
      "is not deterministic",
    );
  });
});

describe("explore keeps a message that its receiver ignores", () => {
  test("if a `sometimes` waits for its arrival", () => {
    const model = counting(
      { sometimes: [{ name: "arrives", event: (_, { kind }) => kind === "message" }] },
      0,
    );
    expect(explore(model).sometimes[0]!.witness).toHaveLength(1);
  });

  test("if an invariant can tell that it was lost", () => {
    const model = counting(
      { network: { kind: "unordered", loss: 1 }, invariants: [({ faultsLeft }) => faultsLeft.loss === 1] },
      0,
    );
    expect(explore(model).violation?.script).toMatchObject([{ kind: "drop" }]);
  });
});

test("the advice about a large cloud names the set that varies in it", () => {
  const collecting = modelOf(9, {}, ({ ids = [] }, input) =>
    input.kind === "message" ? [{ ids: withNode(ids, input.from), n: 1 }] : [{ ids }, send(0)],
  );
  const search = new ReducedSearch(collecting);
  while (search.advance(10_000));
  expect(search.advice()[0]).toContain("node 0 has 512 possible states, which differ mostly in `ids`.");
});
