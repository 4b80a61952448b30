import { expect, onTestFinished, test, vi } from "vitest";
import { resultText, verify, verifyInStages, walk } from "../../../src/tools/verify/index.ts";
import { unchanged, type Model, type ProtocolTypes } from "../../../src/protocols/core/index.ts";

interface Sum extends ProtocolTypes {
  readonly state: number;
  readonly request: number;
}

/** One node adds up its requests, and must not reach 3. */
const adding = (...amounts: number[]): Model<Sum> => ({
  protocol: {
    name: "Sum",
    initial: () => 0,
    step: (sum, input) => unchanged(input.kind === "request" ? sum + input.request : sum),
  },
  nodes: 1,
  requests: amounts.map((request) => ({ node: 0, request })),
  invariants: [{ name: "not 3", holds: ({ nodes }) => nodes[0]!.state !== 3 }],
});
const shown = (result: object) =>
  (result as Record<symbol, () => Record<string, string>>)[Symbol.for("Jupyter.display")]!();

test("verifyInStages separates what it has proved from what it has only tried", async () => {
  const result = await verifyInStages([
    { name: "<one> request", model: adding(1) },
    { name: "two requests", model: adding(1, 1), runs: 20 },
  ]);
  expect(result.verdict).toBe("passed");
  expect(shown(result)["text/plain"]!.split("\n")).toEqual([
    "No violation found in Sum.",
    "Proved for <one> request: every property holds in all 2 states.",
    "Only tried for two requests: no violation in 20 random runs.",
  ]);
  expect(shown(result)["text/html"]).toContain("Proved for &#60;one&#62; request");
});

test("verifyInStages stops at the first violation, shortens it, and names its stage and seed", async () => {
  const result = await verifyInStages(
    [
      { name: "many requests", model: adding(0, 1, 0, 2), runs: 100 },
      { name: "one", model: adding(1) },
    ],
    { seed: 7 },
  );
  expect([result.verdict, result.results.length]).toEqual(["violated", 1]);
  expect(shown(result)["text/plain"]).toMatch(
    /^Violated: not 3, in Sum after 2 steps.*many requests, by random runs with seed 7/s,
  );
});

test("verifyInStages is inconclusive if an expected event never happens, but still looks for a violation", async () => {
  const vacuous = {
    name: "one request",
    model: { ...adding(1), sometimes: [{ name: "a decision", event: () => false }] },
  };
  const result = await verifyInStages([vacuous]);
  expect(result.verdict).toBe("inconclusive");
  expect(shown(result)["text/plain"]).toContain(
    "Inconclusive for one request. Expected but never reached: a decision.",
  );
  expect((await verifyInStages([vacuous, { name: "three", model: adding(3) }])).verdict).toBe("violated");
});

test("verifyInStages reaches the same verdict however much time passes", async () => {
  let now = 0;
  const clock = vi.spyOn(performance, "now").mockImplementation(() => (now += 61_000));
  onTestFinished(() => clock.mockRestore());
  expect((await verifyInStages([{ name: "even", model: adding(2, 4, 8) }])).verdict).toBe("passed");
  expect((await verifyInStages([{ name: "odd", model: adding(1, 2, 8) }])).verdict).toBe("violated");
});

test("verify stops at its limit on work", async () => {
  const model = adding(...Array.from({ length: 16 }, (_, nth) => 2 << nth));
  expect((await verify(model, { effort: 1_000 })).outcome).toEqual({
    kind: "bound reached",
    bound: "stopped",
  });
});

test("verifyInStages casts no doubt on a run whose timers fire out of order", async () => {
  const timers = [1, 2].map((ms) => ({
    kind: "set-timer" as const,
    timer: `${ms}`,
    after: { min: 1_000 * ms, max: 1_000 * ms },
  }));
  const step: Model<Sum>["protocol"]["step"] = (sum, input) =>
    input.kind === "timer" ? unchanged(sum || 1 + Number(input.timer)) : { state: sum, effects: timers };
  const model = { ...adding(), protocol: { ...adding().protocol, step } };
  const result = await verifyInStages([{ name: "two timers", model }]);
  expect(resultText(result.results[0]!)).toContain("With exact clocks");
  expect(Object.values(shown(result)).join()).not.toContain("With exact clocks");
});

test("verifyInStages rejects stages that would check nothing", async () => {
  await expect(verifyInStages([])).rejects.toThrow("at least one stage");
  await expect(verifyInStages([{ name: "none", model: adding(1), runs: 0 }])).rejects.toThrow(
    "positive integer, not 0",
  );
});

test("a counterexample is not shortened into a run that violates another property first", async () => {
  // The timer counts to 3, with a decision at 2 unless the request has come first.
  const model: Model<Sum> = {
    ...adding(10),
    protocol: {
      name: "Counter",
      initial: () => 0,
      step: (sum, { kind }) => ({
        state: sum + (kind === "request" ? 10 : Number(kind === "timer")),
        effects: [
          { kind: "set-timer", timer: "tick", after: { min: 1, max: 1 } },
          ...(kind === "timer" && sum === 1 ? [{ kind: "decide", decision: 2 } as const] : []),
        ],
      }),
    },
    properties: [
      {
        name: "no decision",
        initial: false,
        observe: (seen, _, { kind }) => seen === true || kind === "decide",
        violation: (seen) => (seen ? "it decided" : null),
      },
    ],
    invariants: [{ name: "not 3", holds: ({ nodes }) => nodes[0]!.state! % 10 !== 3 }],
  };
  const found = new Set();
  for (let seed = 1; seed <= 10; seed++) {
    const { property, script } = (await walk(model, { seed })).counterexample!;
    found.add(`${property}: ${script.length}`);
  }
  expect(found).toEqual(new Set(["no decision: 2", "not 3: 4"]));
});

test.each([{}, { runs: 10 }])(
  "a step that violates a property and an invariant at once gives a counterexample: %j",
  async (stage) => {
    const properties: Model<Sum>["properties"] = [
      {
        name: "no request",
        initial: false,
        observe: (_, __, { kind }) => kind === "request",
        violation: (seen) => (seen ? "one came" : null),
      },
    ];
    const { results } = await verifyInStages([
      { name: "both", model: { ...adding(3), properties }, ...stage },
    ]);
    expect(results[0]!.counterexample).toMatchObject({ property: "not 3", script: [{ request: 3 }] });
  },
);

test("verifyInStages says what it has not checked, unless it has found a violation", async () => {
  const textFor = async (amount: number) =>
    shown(
      await verifyInStages([{ name: "one request", model: adding(amount) }], { notChecked: "<timers>." }),
    );
  expect((await textFor(1))["text/plain"]).toMatch(/\nNot checked: <timers>\.$/);
  expect((await textFor(1))["text/html"]).toContain("Not checked: &#60;timers&#62;.");
  expect((await textFor(3))["text/plain"]).not.toContain("Not checked");
});
