import { expect, test } from "vitest";
import { headline, resultText, verify, verifyInStages } from "../../../src/tools/verify/index.ts";
import { withSecondOpinion } from "../../../src/tools/verify/second-opinion.ts";
import { unwatched } from "../../../src/tools/verify/step-watchdog.ts";
import "../../../src/tools/vitest/index.ts";
import { explore, explorer, outcomeAfter, type Model } from "../../../src/engine/check/index.ts";
import { simulate } from "../../../src/engine/sim/index.ts";
import { sameData, type Property } from "../../../src/protocols/core/index.ts";
import { modelOf, send, timer, type Sketch } from "../../engine/check/sketch.ts";

const free = { n: 0 };

/** A node whose first timeout frees a lock, and whose second one decides if it finds the lock free. */
const lock = (isFree: (state: object) => boolean, rest: Partial<Model<Sketch>> = {}) =>
  modelOf(1, { invariants: [() => true], ...rest }, (state, input) => {
    if (input.kind === "start") return [{ n: 1 }, timer];
    return state.n === 1 ? [free, timer] : isFree(state) ? [state, { kind: "decide", decision: 1 }] : [state];
  });

const [open, closed] = [{ n: 0 }, { n: 1 }];

const machine: Property<Sketch, object> = {
  name: "machine",
  initial: open,
  observe: (memory, _, { kind }) => (kind === "decide" && memory === open ? closed : memory),
  violation: (memory) => (sameData(memory, closed) ? "it has closed" : null),
};

test("verify rejects a step that compares its state with a constant, and tells the run", async () => {
  const model = lock((state) => state === free);
  expect(explore(model).ended).toBe("exhausted");
  await expect(verify(model)).rejects.toThrow(
    /in state \{"n":0\}.*identity of an object.*2\. node 0’s t timer fires/s,
  );
  await expect(verifyInStages([{ name: "a lock", model }])).rejects.toThrow("identity of an object");
  await expect(expect(model).toHold()).rejects.toThrow("identity of an object");
});

test("verify accepts shared constants that are compared by their contents", async () => {
  expect((await verify(lock((state) => sameData(state, free)))).outcome.kind).toBe("held");
});

test("verify drops the undefined fields of a constant message, as a network does", async () => {
  const message = { n: 1, id: undefined } as never;
  const model = modelOf(1, { invariants: [() => true] }, (state, input) =>
    input.kind === "message" ? [{ n: Object.keys(input.message).length }] : [state, { ...send(0), message }],
  );
  expect((await verify(model)).outcome.kind).toBe("held");
});

test("verify accepts a comparison by identity whose result is the same on a copy", async () => {
  const model = modelOf(1, { invariants: [() => true] }, (state, input) => {
    const next = input.kind === "start" ? { n: 1 } : state;
    return next === state ? [state] : [next, timer];
  });
  expect((await verify(model)).outcome.kind).toBe("held");
});

const tagged: Property<Sketch, { readonly tag: object; readonly isDone: boolean }> = {
  name: "machine",
  initial: { tag: open, isDone: false },
  observe: (memory, _, { kind }) => (kind === "decide" ? { ...memory, isDone: true } : memory),
  violation: ({ tag, isDone }) => (isDone && tag === open ? "it is still open" : null),
};

const isStateFree = ({ nodes }: { readonly nodes: readonly { readonly state: unknown }[] }) =>
  nodes[0]!.state === free;

test.each<[string, Partial<Model<Sketch>>]>([
  ["a monitor", { properties: [machine] }],
  ["a property's `violation`", { properties: [tagged] }],
  ["an invariant", { invariants: [{ name: "machine", holds: (state) => !isStateFree(state) }] }],
  ["a step invariant", { stepInvariants: [{ name: "machine", holds: (_, after) => after !== free }] }],
  [
    "a constraint",
    {
      constraint: { name: "machine", holds: (state) => state.nodes[0]!.state?.n === 1 || isStateFree(state) },
    },
  ],
  ["a bound", { within: { name: "machine", state: (state) => state.n === 1 || state === free } }],
  ["a liveness property", { eventually: [{ name: "machine", holds: (state) => !isStateFree(state) }] }],
])("verify does not hold %s that compares by identity", async (_, rest) => {
  await expect(verify(lock(() => true, rest))).rejects.toThrow(
    /"machine" depends on .*identity of an object/,
  );
});

test("verify rejects a step that compares a message with the object that it has sent", async () => {
  const model = modelOf(1, { invariants: [() => true] }, (state, input) => {
    if (input.kind === "message") return [{ n: Number(input.message === free) }];
    return [state, { ...send(0), message: free }];
  });
  await expect(verify(model)).rejects.toThrow("identity of an object");
});

test.each<[string, Partial<Model<Sketch>>]>([
  ["without time", {}],
  ["with time", { time: { tick: 1, drift: 0.1 } }],
  ["after a prefix", { startAfter: [{ kind: "timer", node: 0, timer: "t" }] }],
])("a violation in a random run overrules a search that has missed it, %s", async (_, rest) => {
  const search = explorer(lock(() => false, rest));
  while (search.advance(100));
  const found = { report: search.report(), calls: search.calls };
  const model = lock(() => true, {
    ...rest,
    properties: [{ ...machine, observe: (memory, _, { kind }) => (kind === "decide" ? closed : memory) }],
  });
  const { ended, violation, warning } = await withSecondOpinion(model, found, () => false, unwatched);
  expect([found.report.ended, ended]).toEqual(["exhausted", "violation"]);
  expect(outcomeAfter(model, violation!.script).broken?.problem).toBe("it has closed");
  expect(warning).toContain("The search had missed this violation");
});

const neverEmpty: Property<Sketch, readonly number[]> = {
  name: "one holder",
  initial: [],
  observe: (holders, node, { kind }) => (kind === "decide" ? [node] : holders),
  violation: (holders) => (holders.length === 1 ? null : "nobody holds the token"),
};

test.each<Partial<Model<Sketch>>>([
  {},
  { time: { tick: 1 } },
  { eventually: [{ name: "true", holds: () => true }] },
])("a property whose initial memory is a violation is violated: %j", async (rest) => {
  const result = await verify(lock(() => true, { ...rest, properties: [neverEmpty] }));
  expect(resultText(result)).toContain(
    "Violated: one holder, in a sketch after 0 steps: nobody holds the token.",
  );
});

test("the simulator judges the initial memory too, and does not hide an error in doing so", () => {
  const violationWith = (property: Property<Sketch>) =>
    simulate({ protocol: lock(() => true).protocol, nodes: 1, seed: 1, properties: [property] }).violation
      ?.problem;
  expect(violationWith(neverEmpty)).toBe("nobody holds the token");
  expect(() => violationWith({ ...neverEmpty, initial: null })).toThrow(TypeError);
});

test("a verdict says if the second opinion's budget has not sufficed", async () => {
  const marks = Array.from({ length: 6 }, () => ({ ids: [1] }));
  // Equal constants give each state six versions, all of which have to be tried.
  const counter = (size: number) =>
    modelOf(1, { invariants: [() => true] }, ({ n = 0 }, input) => [
      { n: Math.min(size, n + 1), ...marks[input.kind === "timer" ? Number(input.timer) : 0] },
      ...marks.map((_, mark) => ({ ...timer, timer: String(mark) }) as never),
    ]);
  const firstLine = async (size: number) => headline(await verify(counter(size)));
  expect(await firstLine(200)).toMatch(/^Held: .* within these bounds\.$/);
  expect(await firstLine(1_000)).toContain(
    "assuming that no step compares objects by identity (checked on a sample only)",
  );
});
