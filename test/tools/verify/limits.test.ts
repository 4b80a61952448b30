import { describe, expect, it } from "vitest";
import { resultText, verify, walk, type Progress } from "../../../src/tools/verify/index.ts";
import { explorer, type Model, type SavedSearch } from "../../../src/engine/check/index.ts";
import { choose, type ProtocolTypes } from "../../../src/protocols/core/index.ts";
import { neverDecides, pinger } from "../../engine/check/pinger.ts";

const tick = { kind: "set-timer", timer: "tick", after: { min: 1, max: 1 } } as const;
const nonNegative = [({ nodes }: { nodes: { state: { count: number } }[] }) => nodes[0]!.state.count >= 0];

/** An endless counter with ten outcomes a step. Its clock is the number of steps, and `padding` makes states large. */
function counter(changes: object, padding = 0): { model: Model<ProtocolTypes>; clock: { steps: number } } {
  const clock = { steps: 0 };
  const protocol: Model<ProtocolTypes>["protocol"] = {
    name: "counter",
    initial: () => ({ count: 0 }),
    step(state, input, context) {
      clock.steps++;
      if (input.kind === "start") return { state, effects: [tick] };
      const count = (state as { count: number }).count + choose(context, [1, 2, 3, 4, 5, 6, 7, 8, 9, 10]);
      return { state: { count, padding: `${count}`.padEnd(padding) }, effects: [tick] };
    },
  };
  return { model: { protocol, nodes: 1, ...changes }, clock };
}

const kinds = [
  ["a search for an invariant", { invariants: nonNegative }],
  ["the analysis of dead messages", { properties: [{ ...neverDecides, watches: ["decide"] }] }],
  ["a search with time", { invariants: nonNegative, time: { tick: 1 } }],
  ["a search for liveness", { eventually: [{ name: "never", holds: () => false }] }],
] as const;

it("the advice on a large search describes messages without a `kind` by their fields", async () => {
  const step = (
    state: { count: number; heard: number[] },
    input: { kind: string; from: number },
    { self }: { self: number },
  ) => {
    if (input.kind === "message")
      return { state: { ...state, heard: [...state.heard, input.from] }, effects: [] };
    const sends = [0, 1, 2]
      .filter((to) => to !== self)
      .map((to) => ({ kind: "send", to, message: { round: state.count } }));
    return { state: { ...state, count: state.count + 1 }, effects: state.count < 3 ? [...sends, tick] : [] };
  };
  const protocol = { name: "heartbeats", initial: () => ({ count: 0, heard: [] }), step };
  const result = await verify(pinger({ protocol, nodes: 3, requests: [], invariants: nonNegative }), {
    states: 20_000,
  });
  expect(resultText(result)).toContain("No node replies to { round }");
});

describe("shouldStop interrupts verification at the protocol's next step", () => {
  it.each(kinds)("in %s", async (_, changes) => {
    const { model, clock } = counter(changes);
    const again = async (): Promise<typeof model.protocol> => model.protocol;
    const { outcome } = await verify(model, { shouldStop: () => clock.steps >= 205, again });
    expect(outcome).toEqual({ kind: "bound reached", bound: "stopped" });
    // Liveness needs a second search, and a node's start is never interrupted: it is taken, and repeated once.
    expect(clock.steps).toBeLessThanOrEqual("eventually" in changes ? 207 : 205);
  });

  it("in the middle of a random walk", async () => {
    const { model, clock } = counter({ invariants: nonNegative });
    const { outcome } = await walk(model, { walks: 1, shouldStop: () => clock.steps >= 205 });
    expect(outcome).toEqual({ kind: "bound reached", bound: "stopped" });
    expect(clock.steps).toBe(205);
  });

  it("while a walk is shortened, and keeps the violation", async () => {
    const below = [({ nodes }: { nodes: { state: { count: number } }[] }) => nodes[0]!.state.count < 100];
    const whole = await walk(counter({ invariants: below }).model);
    let isFound = false;
    const noticing = below.map((holds) => (state: never) => holds(state) || !(isFound = true));
    const { model } = counter({ invariants: noticing });
    // The step that breaks the invariant has been taken by the time of the next checkpoint.
    const cut = await walk(model, { shouldStop: () => isFound });
    expect(cut.outcome.kind).toBe("violated");
    expect(cut.counterexample!.script).toHaveLength(cut.report.walks!.found!.steps);
    expect(whole.counterexample!.script.length).toBeLessThan(whole.report.walks!.found!.steps);
  });
});

it("a slow invariant is not evaluated again after the deadline", async () => {
  let evaluations = 0;
  const invariants = nonNegative.map((holds) => (state: never) => ++evaluations > 0 && holds(state));
  const { report } = await verify(counter({ invariants }).model, { shouldStop: () => evaluations >= 5 });
  expect([report.ended, evaluations]).toEqual(["stopped", 5]);
});

it.each([
  ["in the middle of a state", "kept"],
  ["during the dead-message analysis", "left out"],
])("a search that is stopped %s can be saved and resumed", async (_, deadMessages) => {
  const changes = {
    deadMessages,
    invariants: nonNegative,
    within: { name: "few", state: ({ count }: { count: number }) => count < 40 },
  };
  const { model, clock } = counter(changes);
  let saved: SavedSearch | null = null;
  await verify(model, {
    shouldStop: () => clock.steps >= 205,
    keep: async (search) => void (saved = search),
  });
  const resumed = await verify(model, { resume: saved! });
  expect([resumed.outcome.kind, resumed.report.states]).toEqual(["held", 40]);
});

it("verify reports “stopped”, not “held”, if the deadline passes before its determinism check", async () => {
  const model = pinger();
  let isLate = false;
  const again = async (): Promise<typeof model.protocol> => ((isLate = true), model.protocol);
  const { outcome } = await verify(model, { again, shouldStop: () => isLate });
  expect(outcome).toEqual({ kind: "bound reached", bound: "stopped" });
});

it.each(kinds)("the memory limit is enforced for large states in %s", async (_, changes) => {
  const { outcome, report } = await verify(counter(changes, 20_000).model, { megabytes: 1 });
  expect(outcome).toEqual({ kind: "bound reached", bound: "memory limit" });
  expect(report.bytes / 2 ** 20).toBeLessThan(1.5);
});

describe("a memory limit that WebAssembly cannot honour", () => {
  it("is reported before the first state, and with the verdict", async () => {
    const heard: Progress[] = [];
    const result = await verify(pinger(), {
      megabytes: 8_000,
      onProgress: (progress) => heard.push(progress),
    });
    expect(heard[0]).toMatchObject({ states: 0, warning: expect.stringContaining("at most 3,328 MB") });
    expect(resultText(result)).toContain(heard[0]!.warning);
  });

  it("causes a warning in the explorer's first report, unlike a lower limit", () => {
    expect(explorer(pinger(), { memory: 4 * 2 ** 30 }).report().warning).toContain("32-bit");
    expect(explorer(pinger(), { memory: 3 * 2 ** 30 }).report().warning).toBeUndefined();
  });
});
