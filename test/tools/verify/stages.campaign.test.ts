import { expect, test } from "vitest";
import { verifyInStages } from "../../../src/tools/verify/index.ts";
import type { Model, ProtocolTypes } from "../../../src/protocols/core/index.ts";

test("verifyInStages gives up on an infinite model, and says why", async () => {
  const model: Model<ProtocolTypes & { readonly state: { readonly ticks: number } }> = {
    protocol: {
      name: "Clock",
      initial: () => ({ ticks: 0 }),
      step: ({ ticks }) => ({
        state: { ticks: ticks + 1 },
        effects: [{ kind: "set-timer", timer: "tick", after: { min: 1, max: 1 } }],
      }),
    },
    nodes: 1,
  };
  const result = await verifyInStages([{ name: "one node", model }]);
  const display = Reflect.get(result, Symbol.for("Jupyter.display")) as () => Record<string, string>;
  expect(result.verdict).toBe("inconclusive");
  expect(display()["text/plain"]).toMatch(/reached its limit on work .*`ticks`/);
}, 300_000);
