import { describe, expect, test } from "vitest";
import { headline } from "../../../src/tools/verify/result.ts";
import { verify } from "../../../src/tools/verify/verify.ts";
import {
  apply,
  ChangedModelError,
  explore,
  explorer,
  initialOutcome,
  ModelFault,
  SymmetryError,
  withClients,
  type Explorer,
  type Model,
  type SavedSearch,
} from "../../../src/engine/check/index.ts";
import { exploreMessageSet } from "../../support/fixtures/check.ts";
import { choose, type Effect, type Input, type Property } from "../../../src/protocols/core/index.ts";
import { linearizability, register } from "../../../src/protocols/properties/index.ts";
import { pinger } from "./pinger.ts";
import { modelOf, send, timer, type Sketch } from "./sketch.ts";

const decide = (decision: number): Effect<Sketch> => ({ kind: "decide", decision });

/** A property whose memory is `{ value }`, and which is violated when that is "bad". */
const property = (
  next: (value: string | number, node: number, event: Input<Sketch> | Effect<Sketch>) => string | number,
  rest: Partial<Property<Sketch>> = {},
): Property<Sketch> => ({
  name: "watchful",
  initial: { value: 0 },
  observe: ({ value }: { value: string | number }, node, event) => ({ value: next(value, node, event) }),
  violation: ({ value }: { value: unknown }) => (value === "bad" ? "it is bad" : null),
  ...rest,
});

/** One node counts the expiries of its timer up to `last`, and has these effects each time. */
const counter = (
  last: number,
  rest: Partial<Model<Sketch>>,
  effects = (_count: number): readonly Effect<Sketch>[] => [],
): Model<Sketch> =>
  modelOf(1, rest, ({ n = 0 }, { kind }) =>
    kind === "start" ? [{ n }, timer] : [{ n: n + 1 }, ...effects(n + 1), ...(n + 1 < last ? [timer] : [])],
  );

describe("a predicate that does not return a boolean is refused", () => {
  const [list, yes] = [() => [], () => true];
  const fine = { name: "p", initial: 0, observe: () => 0, violation: () => null };

  test.each([
    ['The `eventually` property "p"', { eventually: [{ name: "p", holds: list }] }],
    ['`whenever` of "p"', { eventually: [{ name: "p", holds: yes, whenever: list }] }],
    ['The `sometimes` property "p"', { sometimes: [{ name: "p", event: list }] }],
    ['The `sometimes` property "p"', { sometimes: [{ name: "p", state: list }] }],
    ['`within` ("p")', { within: { name: "p", state: list } }],
    ['`within` ("p")', { within: { name: "p", message: list } }],
    ['`sees` of "p"', { properties: [{ ...fine, sees: list }] }],
    ['`needs.isMet` of "p"', { properties: [{ ...fine, needs: { name: "call", isMet: list } }] }],
    ['The invariant "p"', { invariants: [{ name: "p", holds: list }] }],
    ['The constraint "p"', { constraint: { name: "p", holds: list } }],
  ])("%s", (who, part) => {
    expect(() => explore(pinger(part))).toThrow(`${who} must return true or false; it returned [].`);
  });

  test("an async function", () => {
    const eventually = [{ name: "p", holds: async () => false }];
    expect(() => explore(pinger({ eventually }))).toThrow("it returned a promise");
  });

  test("a property of a message set that returns nothing", () => {
    const properties = [{ name: "p", violation: () => undefined as never }];
    const spec = { name: "idle", processes: [0], react: () => null, say: () => [], properties };
    expect(() => exploreMessageSet(spec)).toThrow("must return a string or null");
  });
});

describe("`watches` and `sees`", () => {
  const writesLate = (count: number): readonly Effect<Sketch>[] => [
    decide(count),
    { kind: "persist", value: { n: count } },
  ];

  test("a list that leaves out an event which `observe` needs is refused", () => {
    const order = property(
      (value, _, { kind }) => (kind === "decide" ? 1 : kind === "persist" && value === 1 ? "bad" : value),
      { watches: ["decide"] },
    );
    expect(() => explore(counter(1, { properties: [order] }, writesLate))).toThrowErrorMatchingInlineSnapshot(
      `[ModelFault: \`watches\` of "watchful" leaves out "persist", but \`observe\` changes the memory {"value":1} for {"kind":"persist","value":{"n":1}} at node 0; add "persist" to \`watches\`.]`,
    );
  });

  test("a hidden event that matters with one memory out of 150 is found", () => {
    const rare = property(
      (value, _, event) =>
        event.kind === "decide"
          ? event.decision
          : event.kind === "persist" && event.value.n === 77 && value === 77
            ? "bad"
            : value,
      { sees: (_, { kind }) => kind === "decide" },
    );
    expect(() => explore(counter(150, { properties: [rare] }, writesLate))).toThrow(
      '`sees` of "watchful" returns false for',
    );
  });

  test("an `observe` that relies on `watches` to select its events still works, and the verdict says so", async () => {
    const counts = property((value) => Number(value) + 1, { watches: ["decide"] });
    expect(headline(await verify(counter(2, { properties: [counts] }, writesLate)))).toMatchInlineSnapshot(
      `"Held: a sketch satisfies every property in all 3 states within these bounds, assuming that "watchful" is meant to ignore the events that its \`watches\` hides (persist, set-timer, start, timer), although \`observe\` would react to them."`,
    );
  });

  test("a verdict says if there were too many combinations to try them all", () => {
    const last = property(
      (value, _, event) =>
        event.kind !== "decide" ? value : event.decision === 200 ? "bad" : event.decision,
      { watches: ["decide"] },
    );
    expect(explore(counter(200, { properties: [last] }, writesLate)).assumptions).toEqual([
      expect.stringContaining("checked on a sample only"),
    ]);
    expect(explore(counter(199, { properties: [last] }, writesLate)).assumptions).toBeUndefined();
  });
});

describe("`symmetry`", () => {
  const boss = 3;
  /** Three workers work for a while and report. The boss remembers the first, and finally runs `finish`. */
  const prize = (finish: (id: number) => number, rest: Partial<Model<Sketch>> = {}): Model<Sketch> =>
    modelOf(
      4,
      { symmetry: { nodes: [0, 1, 2], idsUnder: ["id"] }, deadMessages: "kept", ...rest },
      (state, input, { self }) => {
        const { n = 0, id } = state;
        if (input.kind === "start") return self === boss ? [state] : [state, timer];
        if (self !== boss) return [{ n: n + 1 }, n < 2 ? timer : send(boss)];
        if (input.kind !== "message") return [{ ...state, n: finish(id!) }, decide(0)];
        return [{ n: n + 1, id: id ?? input.from }, ...(n === 2 ? [timer] : [])];
      },
    );
  const fair = (): number => 9;

  test("a final step that treats node id 0 as falsy is rejected", () => {
    expect(explore(prize(fair))).toMatchObject({ ended: "exhausted" });
    expect(() => explore(prize((id) => (id ? 9 : -1)))).toThrowErrorMatchingInlineSnapshot(
      `[SymmetryError: The checker cannot confirm model.symmetry: node 3 in the state {"id":1,"n":3} on {"kind":"timer","timer":"t"} ends in the state {"id":1,"n":9}, but with nodes 0 and 1 exchanged, node 3 in the state {"id":0,"n":3} on {"kind":"timer","timer":"t"} ends in the state {"id":0,"n":-1}. Either the model treats these nodes differently, or it stores their ids where the checker does not rename them. It renames an id or a sorted list of ids under the keys in \`idsUnder\`; ids as the keys of a record, as positions in a list or as the order of a list are not supported. Add the missing key to \`idsUnder\`, or leave symmetry out.]`,
    );
  });

  const isOverFor = (wanted: number) => (state?: Sketch["state"] | null) =>
    state?.n === 9 && state.id === wanted;

  test.each(
    [0, 1, 2].flatMap((id): [string, number, Partial<Model<Sketch>>][] => [
      ["an invariant", id, { invariants: [({ nodes }) => !isOverFor(id)(nodes[boss]!.state)] }],
      [
        "an invariant on messages",
        id,
        { invariants: [({ nodes, inFlight }) => !(nodes[boss]!.state!.n === 2 && inFlight[0]?.from === id)] },
      ],
      ["a constraint", id, { constraint: ({ nodes }) => !isOverFor(id)(nodes[boss]!.state) }],
      [
        "a step invariant",
        id,
        { stepInvariants: [{ name: "p", holds: (_, after) => !isOverFor(id)(after) }] },
      ],
      ["a bound", id, { within: { name: "p", state: (state) => !isOverFor(id)(state) } }],
      [
        "a sometimes",
        id,
        { sometimes: [{ name: "p", event: (node, { kind }) => node === id && kind === "send" }] },
      ],
      [
        "a property",
        id,
        {
          properties: [
            property((value, node, { kind }) =>
              kind !== "send" ? value : value === 2 && node === id ? "bad" : Number(value) + 1,
            ),
          ],
        },
      ],
    ]),
  )("%s that singles out node %i is refused", (_, __, part) => {
    expect(() => explore(prize(fair, part))).toThrow(SymmetryError);
  });

  test("invariants that are symmetric only together are accepted, and the violated one is named", () => {
    const invariants = [0, 1, 2].map((id) => ({
      name: `not ${id}`,
      holds: ({ nodes }) => !isOverFor(id)(nodes[boss]!.state),
    })) satisfies Model<Sketch>["invariants"];
    const { property, script } = explore(prize(fair, { invariants })).violation!;
    expect(property).toBe(`not ${script.find((action) => action.kind === "deliver")!.from}`);
  });

  test("symmetric nodes are accepted with a `sometimes` of a step that changes nothing", () => {
    const model = modelOf(
      2,
      { network: { kind: "set" }, symmetry: { nodes: [0, 1], idsUnder: [] } },
      (state, input, { self }) =>
        input.kind !== "message"
          ? [state, send(1 - self, 0)]
          : input.message.n === 0
            ? [state, send(input.from, 1)]
            : [{ n: 1 }],
    );
    const sometimes = [
      { name: "a reply", event: (_, event) => event.kind === "send" && event.message.n === 1 },
    ] satisfies Model<Sketch>["sometimes"];
    expect(explore({ ...model, sometimes })).toMatchObject({
      ended: "exhausted",
      sometimes: [{ witness: [{}] }],
    });
  });

  test("a witness names the outcome of `choose` in which the event happens", () => {
    const sometimes = [
      { name: "p", event: (_, { kind }) => kind === "decide" },
    ] satisfies Model<Sketch>["sometimes"];
    const model = modelOf(
      2,
      { sometimes, symmetry: { nodes: [0, 1], idsUnder: [] } },
      (state, { kind }, context) =>
        kind === "start" ? [state, timer] : choose(context, [false, true]) ? [state, decide(0)] : [state],
    );
    const [action] = explore(model).sometimes[0]!.witness!;
    expect(apply(model, initialOutcome(model).state, action!).seen.at(-1)!.event.kind).toBe("decide");
  });

  test("a message is not dropped as dead if it is live at a symmetric node", () => {
    // Only the last node starts the exchange, so each kind of message reaches only one of the two.
    const model = modelOf(
      2,
      {
        properties: [
          property((value, _, { kind }) => (kind === "decide" ? "bad" : value), { watches: ["decide"] }),
        ],
      },
      (state, input, { self }) => {
        if (input.kind !== "message") return self === 1 ? [{ n: 9 }, send(0, 0)] : [state];
        const n = input.message.n!;
        return [{ n }, n === 4 ? decide(0) : send(input.from, n + 1)];
      },
    );
    const { violation, deadMessages } = explore({ ...model, symmetry: { nodes: [0, 1], idsUnder: [] } });
    expect(violation?.script).toEqual(explore(model).violation!.script);
    expect(deadMessages).toBe("kept");
  });

  test("a list of ids in arrival order is reported as unsupported", () => {
    const model = modelOf(
      3,
      { symmetry: { nodes: [0, 1], idsUnder: ["ids"] }, deadMessages: "kept" },
      ({ ids = [] }, input, { self }) =>
        input.kind === "message" ? [{ ids: [...ids, input.from] }] : self === 2 ? [{}] : [{}, send(2)],
    );
    expect(() => explore(model)).toThrowErrorMatchingInlineSnapshot(
      `[SymmetryError: The checker cannot confirm model.symmetry: node 2 in the state {"ids":[0]} on {"kind":"message","from":1,"message":{"n":0}} ends in the state {"ids":[0,1]}, but with nodes 0 and 1 exchanged, node 2 in the state {"ids":[1]} on {"kind":"message","from":0,"message":{"n":0}} ends in the state {"ids":[1,0]}. Either the model treats these nodes differently, or it stores their ids where the checker does not rename them. It renames an id or a sorted list of ids under the keys in \`idsUnder\`; ids as the keys of a record, as positions in a list or as the order of a list are not supported. Add the missing key to \`idsUnder\`, or leave symmetry out.]`,
    );
  });

  test("symmetric clients of `linearizability` are reported as unsupported", () => {
    const server = { name: "a silent server", initial: () => 0, step: () => ({ state: 0, effects: [] }) };
    const calls = [{ kind: "read" }] as never[];
    const model = {
      ...withClients(server, { servers: 1, clients: { A: calls, B: calls } }),
      properties: [linearizability(register(0))],
      symmetry: { nodes: [1, 2], idsUnder: ["client"] },
    };
    expect(() => explore(model as never)).toThrowErrorMatchingInlineSnapshot(
      `[SymmetryError: "linearizability (register)" does not support model.symmetry for nodes 1 and 2, because the checker cannot rename the calls in its memory. Leave the clients out of the symmetry.]`,
    );
  });
});

describe("`listeners`", () => {
  /** Node 0 tells node 1, which decides at once. Node 0 decides when its timer expires. */
  const announcement = (rest: Partial<Model<Sketch>>): Model<Sketch> =>
    modelOf(2, { listeners: [1], ...rest }, (state, { kind }, { self }) =>
      kind !== "start" ? [{ n: 1 }, decide(self)] : self === 0 ? [state, send(1), timer] : [state],
    );
  const neverAfter = (first: number): Property<Sketch> =>
    property((value, node, { kind }) =>
      kind !== "decide" ? value : node === first ? 1 : value === 1 ? "bad" : value,
    );

  test("a violation that needs the listener to be first is found", () => {
    const { violation } = explore(announcement({ properties: [neverAfter(1)] }));
    expect(violation?.script.map(({ kind }) => kind)).toEqual(["deliver", "timer"]);
  });

  test("a violation that needs the listener to be first is found after save and resume", () => {
    const model = announcement({ properties: [neverAfter(1)] });
    expect(finished(explorer(model, {}, saved(model, 2))).report().violation).not.toBeNull();
  });

  test("a `when quiet` timer waits for deliveries to the listener", () => {
    expect(explore(announcement({ properties: [neverAfter(0)], timers: "when quiet" }))).toMatchObject({
      ended: "exhausted",
    });
  });
});

function finished(search: Explorer<Sketch>): Explorer<Sketch> {
  while (search.advance(1_000));
  return search;
}

const saved = (model: Model<Sketch>, states: number, from?: SavedSearch): SavedSearch =>
  finished(explorer(model, { states }, from)).save!()!;

describe("a resumed search notices a change that leaves the source text as it was", () => {
  const forbids = (n: number): Property<Sketch> =>
    property((value, _, event) => (event.kind === "decide" && event.decision === n ? "bad" : value));
  const changes: Readonly<Record<string, (n: number) => Model<Sketch>>> = {
    "an invariant": (n) => counter(30, { invariants: [({ nodes }) => nodes[0]!.state!.n !== n] }),
    "the constraint": (n) => counter(30, { constraint: ({ nodes }) => nodes[0]!.state!.n !== n }),
    "a property": (n) => counter(30, { properties: [forbids(n)] }, (count) => [decide(count)]),
    "a decision": (n) => counter(30, { properties: [forbids(0)] }, (count) => [decide(count === n ? 0 : 1)]),
  };

  test.each(Object.entries(changes))("in %s, also after a second save", (_, model) => {
    const once = saved(model(-1), 10);
    for (const search of [once, saved(model(-1), 20, once)]) {
      expect(finished(explorer(model(-1), {}, search)).report()).toMatchObject({
        ended: "exhausted",
        states: 31,
      });
      expect(() => explorer(model(5), {}, search)).toThrow(ChangedModelError);
    }
  });

  test("in a `sometimes` of states", () => {
    const model = (n: number): Model<Sketch> =>
      counter(30, { sometimes: [{ name: "p", state: ({ nodes }) => nodes[0]!.state!.n === n }] });
    expect(finished(explorer(model(-1), {}, saved(model(5), 10))).report().sometimes[0]!.witness).toBeNull();
  });

  test("or, if an earlier version saved it, says that it may have missed one", () => {
    const model = changes["a decision"]!(-1);
    const { digests: _, without: __, ...old } = saved(model, 10);
    for (const search of [old, saved(model, 20, old)])
      expect(finished(explorer(model, {}, search)).report().assumptions).toEqual([
        expect.stringContaining("earlier version"),
      ]);
  });
});

describe("explore rejects impure code, even if it rarely misbehaves", () => {
  test("a step that depends on the order of fields", () => {
    const model = modelOf(1, {}, (state, { kind }) => {
      const n = kind === "start" ? 0 : state.n! + 1;
      return n < 600
        ? [{ n, id: n === 555 ? (Object.values(state as object)[0] as number) : 0 }, timer]
        : [state];
    });
    expect(() => explore(model)).toThrow("depends on the order of an object's keys");
  });

  test("a step that counts keys whose values are undefined", () => {
    const model = (missing: null | undefined) => ({
      nodes: 1,
      requests: ["a", "b", "c"].map((request) => ({ node: 0, request })),
      protocol: {
        name: "votes",
        initial: () => ({ votes: {} }),
        step(state: { votes: object }, input: { kind: string; request?: string }) {
          if (input.kind !== "request") return { state, effects: [] };
          const votes = { ...state.votes, [input.request!]: missing };
          return { state: { votes }, effects: Object.keys(votes).length === 3 ? [decide(1)] : [] };
        },
      },
    });
    expect(() => explore(model(undefined) as never)).toThrow(/set `votes\.\w` to undefined/);
    expect(explore(model(null) as never).violation).toBeNull();
  });

  const startsWithA = (data: unknown) => Object.keys(data as object)[0] === "a";
  const monitor = {
    name: "p",
    initial: { a: 0, b: 0 },
    observe: () => ({ a: 1, b: 0 }),
    violation: (memory: unknown) => (startsWithA(memory) ? null : "b is first"),
  };
  test.each([
    ["a step invariant", { stepInvariants: [{ name: "p", holds: startsWithA }] }],
    ["a bound", { within: { name: "p", state: startsWithA } }],
    ["a property's violation", { properties: [monitor] }],
    [
      "a `sometimes` event",
      { sometimes: [{ name: "p", event: (_: number, { request = {} }) => startsWithA(request) }] },
    ],
  ])("%s that depends on the order of fields", (_, fields) => {
    const step = ({ a }: { a: number }) => ({ state: { a: a + 1, b: 0 }, effects: [] });
    const protocol = { name: "pair", initial: () => ({ a: 0, b: 0 }), step };
    const model = { nodes: 1, protocol, requests: [{ node: 0, request: { a: 0, b: 0 } }], ...fields };
    expect(() => explore(model as never)).toThrow(`"p" depends on the order of an object's keys`);
  });

  test("a property that remembers something outside of its memory", () => {
    let hasSeen = false;
    const impure = property((value, _, event) => {
      if (event.kind !== "decide" || event.decision !== 250 || hasSeen) return value;
      hasSeen = true;
      return 1;
    });
    expect(() => explore(counter(300, { properties: [impure] }, (count) => [decide(count)]))).toThrow(
      ModelFault,
    );
  });

  test("an `eventually` that draws a random number", () => {
    const eventually = [{ name: "p", holds: () => true, whenever: () => Math.random() < 2 }];
    expect(() => explore(pinger({ eventually }))).toThrow("draws a random number");
  });
});

test("a step that reads its clock is tried at other times, and the verdict says that those are a sample", () => {
  const model = modelOf(1, {}, (state, _, { now }) => [now > 5 && now < 10 ? { n: 1 } : state]);
  expect(explore(model).assumptions).toEqual([expect.stringContaining("`context.now`")]);
});
