import { expect, onTestFinished, test, vi } from "vitest";
import { verify } from "../../../src/tools/verify/index.ts";
import type { Model, ProtocolTypes } from "../../../src/protocols/core/index.ts";

interface Clock extends ProtocolTypes {
  readonly state: { readonly ticks: number; readonly padding: string };
}

/** Each node counts its timeouts, modulo the period. */
const clocks = (nodes: number, period: number, padding = ""): Model<Clock> => ({
  protocol: {
    name: "Clock",
    initial: () => ({ ticks: 0, padding }),
    step: ({ ticks }) => ({
      state: { ticks: (ticks + 1) % period, padding },
      effects: [
        { kind: "set-timer", timer: "tick", after: { min: 1, max: 1 } },
        { kind: "decide", decision: null },
      ],
    }),
  },
  nodes,
});
const invariants = [{ name: "true", holds: () => true }];

async function statesAtLimit(model: Model<Clock>) {
  const { report } = await verify(model, { effort: 20_000, states: 50_000, walkers: [] });
  expect(report.ended).toBe("stopped");
  return report.states;
}

test.each<[string, (padding: string) => Model<Clock>]>([
  ["an invariant", (padding) => ({ ...clocks(7, 5, padding), invariants })],
  [
    "a property",
    (padding) => ({
      ...clocks(1, 1),
      properties: [
        {
          name: "counts",
          initial: [0, padding],
          observe: (memory) => [(memory as [number])[0] + 1, padding],
          violation: () => null,
        },
      ],
    }),
  ],
])("the limit on work counts the size of the data in %s", async (_, modelWith) => {
  const small = await statesAtLimit(modelWith(""));
  expect(await statesAtLimit(modelWith("x".repeat(2_000)))).toBeLessThan(small / 4);
});

test("the limit on work counts the size of a step's result", async () => {
  const { report } = await verify(clocks(1, Infinity, "x".repeat(2_000)), { effort: 20_000 });
  expect(report.handlerCalls).toBeLessThan(500);
});

test("the limit on work counts every invariant that the reduced search evaluates", async () => {
  let calls = 0;
  const many = Array.from({ length: 10 }, (_, nth) => ({ name: `${nth}`, holds: () => ++calls > 0 }));
  const { report } = await verify({ ...clocks(3, 50), invariants: many }, { effort: 400_000, walkers: [] });
  expect(report).toMatchObject({ ended: "stopped", reducedStates: 1 });
  expect(calls).toBeLessThan(200_000);
});

test("the limit on work applies to a model with a liveness property", async () => {
  const eventually = [{ name: "false", holds: () => false }];
  expect(await statesAtLimit({ ...clocks(7, 5), invariants, eventually })).toBeLessThan(10_000);
});

test("the limit on work stops a search at the same state on a slow machine", async () => {
  const model = { ...clocks(7, 5), invariants };
  const states = await statesAtLimit(model);
  let now = 0;
  const clock = vi.spyOn(performance, "now").mockImplementation(() => (now += 50));
  onTestFinished(() => clock.mockRestore());
  expect(await statesAtLimit(model)).toBe(states);
});
