import { describe, expect, test } from "vitest";
import { Branches } from "../../../src/tools/verify/branches.ts";
import { playIn, resultText, verify } from "../../../src/tools/verify/index.ts";
import { sentenceFor } from "../../../src/tools/verify/story.ts";
import { explore, explorer, outcomeAfter, Walks, type Model } from "../../../src/engine/check/index.ts";
import type { SystemState } from "../../../src/protocols/core/index.ts";
import { reduce, replayStrictly } from "./reduced/compare.ts";
import { modelOf, send, timer, type Sketch } from "./sketch.ts";
import { tokens } from "./tokens.ts";

const crashOf = (node: number, startEffects = 1) => ({ kind: "crash", node, startEffects }) as const;

const finished = <Found>(search: { advance: (count: number) => boolean; report: () => Found }): Found => {
  while (search.advance(100));
  return search.report();
};

describe.each([
  ["the exact search", (model: Model<Sketch>) => explore(model).violation],
  [
    "the reduced search",
    (model: Model<Sketch>) => (reduce(model) as ReturnType<typeof explore<Sketch>>).violation,
  ],
  ["a random walk", (model: Model<Sketch>) => finished(new Walks(model, 1)).violation],
])("%s", (_, violationIn) => {
  test.each([1, 2])("finds a bug that needs %i crashes during first starts", (count) => {
    const model = tokens(count);
    const { script } = violationIn(model)!;
    expect(script.slice(0, count)).toEqual([crashOf(0), crashOf(1)].slice(0, count));
    expect(replayStrictly(model, script).broken).not.toBeNull();
    expect(playIn(model, script).violation?.problem).toBe("each has minted two");
  });
});

test("the branching search finds a bug that needs a crash during a first start", () => {
  const firstActions = [3, 7].map((seed) => {
    const batch = new Branches(tokens(1), seed);
    batch.advance(50);
    return batch.report().violation?.script[0];
  });
  // One batch crashes before the token is sent, which is harmless, and the other after it.
  expect(firstActions).toEqual([undefined, crashOf(0)]);
});

test("a model with time can crash during a first start", async () => {
  const { counterexample } = await verify(tokens(1, { time: { tick: 10, drift: 0.1, delay: { max: 20 } } }));
  expect(counterexample?.script[0]).toEqual({ ...crashOf(0), at: 0 });
});

test.each([
  { most: 1, strikes: "between steps" },
  { most: 1, nodes: [1] },
] as const)("a first start is not interrupted with the crashes %j", (crashes) =>
  expect(explore(tokens(1, { crashes }))).toMatchObject({ ended: "exhausted", violation: null }),
);

test("a first start that only sets timers adds no states", () => {
  const statesWith = (strikes: "within steps" | "between steps") =>
    explore(modelOf(2, { crashes: { most: 2, strikes } }, (state) => [state, timer])).states;
  expect(statesWith("within steps")).toBe(statesWith("between steps"));
});

describe("for liveness, a crash during a first start", () => {
  const greeting = (whenever: (state: SystemState<Sketch>) => boolean) =>
    modelOf(
      2,
      {
        crashes: { most: 1, nodes: [0] },
        eventually: [{ name: "greeted", holds: ({ nodes }) => nodes[1]!.state?.n === 1, whenever }],
      },
      (state, { kind }, { self }) =>
        kind === "message" ? [{ n: 1 }] : self === 0 ? [state, send(1)] : [state],
    );

  test("can come before the first effect", async () => {
    const { counterexample } = await verify(greeting(() => true));
    expect(counterexample?.script).toEqual([crashOf(0, 0)]);
  });

  test("inherits no obligation from the start that it replaces", () => {
    const model = greeting(({ inFlight }) => inFlight.length > 0);
    expect(explore(model)).toMatchObject({ ended: "exhausted", violation: null });
  });
});

test("a crash during a first start is narrated after the effects that have happened", async () => {
  const model = tokens(1);
  const text = resultText(await verify(model));
  expect(text).toMatch(/1\. node 0 starts and sends .*\n2\. node 0 crashes before it can write to disk/s);
  expect(sentenceFor(model, crashOf(0), outcomeAfter(model, [crashOf(0)]))).toMatch(
    /^node 0 starts and sends .*\. node 0 crashes\.$/,
  );
});

test("play refuses a crash during a first start once the run has begun", () => {
  const script = [{ kind: "crash", node: 1 }, crashOf(0)] as const;
  expect(playIn(tokens(1), script).impossible).toMatch(/Action 2 .* must come first/);
});

test.each([1, 2, 3, 5, 8])(
  "a search that is saved after %i states still interrupts first starts",
  (states) => {
    const model = tokens(2);
    const first = explorer(model, { states });
    finished(first);
    const resumed = finished(explorer(model, {}, first.save!()!));
    expect(resumed.violation).toEqual(explore(model).violation);
    expect(resumed.warning).toBeUndefined();
  },
);
