import { fileURLToPath } from "node:url";
import { expect, it } from "vitest";
import { load } from "../../../../src/experiments/commands/experiment/load.ts";

it("a protocol file loads as an experiment, in which message loss increases latency", async () => {
  const store = fileURLToPath(new URL("../../../../docs/example-protocol/store.ts", import.meta.url));
  const experiment = await load(store);
  const waits = [0, 0.3].map((loss) =>
    Array.from({ length: 30 }, (_, seed) => experiment.run({ loss }, seed)["wait"] ?? Infinity),
  );
  expect(Math.max(...waits[0]!)).toBeLessThan(11);
  expect(Math.max(...waits[1]!)).toBeGreaterThan(1_000);
});
