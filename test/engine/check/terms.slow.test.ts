import { describe, expect, test } from "vitest";
import { asStorms, minimise, verify, walk } from "../../../src/tools/verify/index.ts";
import { explore, type Model } from "../../../src/engine/check/index.ts";
import { drawStorm, swarm } from "../../../src/engine/sim/index.ts";
import { broadcast, unchanged, type NodeId } from "../../../src/protocols/core/index.ts";

/** A node that is asked begins the next term, and tells the others. No node writes to its disk. */
interface Terms {
  readonly state: { readonly term: number; readonly leader: NodeId | null };
  readonly message: { readonly term: number };
  readonly request: { readonly leader: NodeId };
  readonly persisted: never;
  readonly timer: never;
  readonly decision: never;
}

const everybody = [0, 1, 2];
const ask = (node: NodeId) => ({ node, request: { leader: node } });

function terms(follows: "a higher term" | "any term", more: Partial<Model<Terms>> = {}): Model<Terms> {
  return {
    protocol: {
      name: "terms",
      initial: () => ({ term: 0, leader: null }),
      step(state, input, { self }) {
        if (input.kind === "request") {
          const term = state.term + 1;
          const others = everybody.filter((node) => node !== self);
          return { state: { term, leader: input.request.leader }, effects: broadcast(others, { term }) };
        }
        if (input.kind !== "message") return unchanged(state);
        const { term } = input.message;
        return unchanged(follows === "any term" || term > state.term ? { term, leader: input.from } : state);
      },
    },
    nodes: ["Bandra", "Kurla", "Andheri"],
    requests: everybody.map(ask),
    stepInvariants: [{ name: "a term never falls", holds: (before, after) => after.term >= before.term }],
    ...more,
  };
}

const symmetry = { nodes: everybody, idsUnder: ["leader"] };

describe("a step invariant", () => {
  test.each<[string, Partial<Model<Terms>>]>([
    ["as it is", {}],
    ["with time", { time: { tick: 10, delay: { min: 10, max: 30 } }, requests: [ask(0), ask(1)] }],
    ["with symmetry", { symmetry }],
    ["with a crash, which forgets the term", { crashes: { most: 1 }, requests: [ask(0), ask(1)] }],
  ])("is model-checked %s", async (_, more) => {
    expect(await verify(terms("a higher term", more))).toMatchObject({ outcome: { kind: "held" }, gaps: [] });
    const { outcome, counterexample } = await verify(terms("any term", more));
    expect(outcome).toEqual({ kind: "violated", property: "a term never falls" });
    expect(counterexample!.script).toHaveLength(5);
    expect(counterexample!.problem).toMatch(/^[A-Z]\w+ goes from \(.*term 2\) to \(.*term 1\)$/);
  });

  test.each([
    ["a higher term", undefined],
    ["any term", "a term never falls"],
  ] as const)("is checked by walk and swarm, with nodes that follow %s", async (follows, broken) => {
    const model = terms(follows);
    expect((await walk(model, { walks: 100 })).counterexample?.property).toBe(broken);
    const { protocol, stepInvariants = [] } = model;
    const { failure } = swarm({
      protocol,
      properties: [],
      stepInvariants,
      storms: asStorms(model),
      runs: 300,
    });
    expect(failure?.violation.property).toBe(broken);
  });

  test("is not checked on a step that changes nothing", () => {
    const stepInvariants = [
      { name: "rises", holds: (before, after) => after.term > before.term },
    ] satisfies Model<Terms>["stepInvariants"];
    expect(
      explore(terms("a higher term", { stepInvariants, network: { kind: "fifo" } })).violation,
    ).toBeNull();
  });

  test("must return true or false", () => {
    const stepInvariants = [{ name: "mute", holds: () => undefined as never }];
    expect(() => explore(terms("any term", { stepInvariants }))).toThrow('"mute" must return true or false');
  });
});

describe("`crashes.nodes`", () => {
  const invariants = [
    { name: "Bandra is up", holds: ({ nodes }) => nodes[0]!.isUp },
  ] satisfies Model<Terms>["invariants"];
  const crashing = (...nodes: NodeId[]): Model<Terms> =>
    terms("a higher term", { requests: [ask(0), ask(1)], invariants, crashes: { most: 1, nodes } });

  test("restricts crashes in verify and walk, and appears in the bounds", async () => {
    const { outcome, bounds, gaps } = await verify(crashing(1, 2));
    expect({ outcome, gaps }).toEqual({ outcome: { kind: "held" }, gaps: [] });
    expect(bounds.join()).toContain("at most 1 crash of Kurla or Andheri,");
    expect((await walk(crashing(1, 2), { walks: 100 })).counterexample).toBeNull();
    expect(explore(crashing(0)).violation?.script).toMatchObject([{ node: 0 }]);
  });

  test("restricts crashes in randomised fault runs", () => {
    const victims = [...Array(50).keys()]
      .flatMap((seed) => drawStorm(asStorms(crashing(1, 2)), seed).happenings)
      .flatMap((one) =>
        one.kind === "strike" ? [one.node] : one.action.kind === "crash" ? [one.action.node] : [],
      );
    expect(new Set(victims)).toEqual(new Set([1, 2]));
  });

  test.each<[string, Model<Terms>]>([
    ["contains node 3; the nodes are 0 to 2", crashing(3)],
    ["model.crashes.nodes is empty", crashing()],
    ["must be in crashes.nodes, or none", { ...crashing(1), symmetry }],
    ["cannot also be in crashes.nodes", { ...crashing(2), listeners: [2] }],
  ])("is validated: %s", (sentence, model) => {
    expect(() => explore(model)).toThrow(sentence);
  });
});

describe("symmetry of nodes that get requests", () => {
  test.each(["any", "one at a time"] as const)(
    "saves states, with requests in the order %s",
    (requestOrder) => {
      const whole = explore(terms("a higher term", { requestOrder }));
      const reduced = explore(terms("a higher term", { requestOrder, symmetry }));
      expect(reduced).toMatchObject({ ended: "exhausted", depth: whole.depth, gaps: [] });
      expect(reduced.states).toBeLessThan(whole.states / 5);
      expect(reduced.states).toBeGreaterThanOrEqual(whole.states / 6);
    },
  );

  test("is refused if their requests differ", () => {
    expect(() =>
      explore(terms("any term", { symmetry: { ...symmetry, idsUnder: [] } })),
    ).toThrowErrorMatchingInlineSnapshot(
      `[RangeError: With model.symmetry, node 1 gets {"leader":1}, so node 2 must get {"leader":1}: add that request, or leave symmetry out.]`,
    );
  });

  test("does not stop minimise from removing a request", () => {
    const model = terms("any term", { symmetry });
    expect(minimise(model, explore(model).violation!, {}).model.requests).toHaveLength(2);
  });
});
