import { expect, test } from "vitest";
import { displayOf } from "../../../src/figures/mime.ts";
import { verify, verifyInStages, walk } from "../../../src/tools/verify/index.ts";
import { withWatchdog } from "../../../src/tools/verify/step-watchdog.ts";
import { explore, type Model } from "../../../src/engine/check/index.ts";
import { modelOf, timer, type Sketch } from "../../engine/check/sketch.ts";

function forever(): never {
  for (;;);
}

/** Counts its timeouts up to 3. */
const counter = (atTwo: () => number, rest: Partial<Model<Sketch>> = {}) =>
  modelOf(1, { invariants: [() => true], ...rest }, ({ n = 0 }) => [
    { n: n === 2 ? atTwo() : Math.min(3, n + 1) },
    timer,
  ]);

const report =
  /^Node 0 failed when its timer "t" fired: `step` never ends.*within [\d.]+ seconds.*\nIts state was \{"n":2\}\.$/;
const quick = { stepSeconds: 0.5 };

test.each([{}, { runs: 100 }])("a stage reports a step that never returns: %j", async (stage) => {
  await expect(verifyInStages([{ name: "a counter", model: counter(forever), ...stage }])).rejects.toThrow(
    report,
  );
});

test("random walks report a step that never returns, and leave the checker as it was", async () => {
  const { random } = Math;
  await expect(walk(counter(forever), quick)).rejects.toThrow(report);
  expect(Math.random).toBe(random);
  expect(() => explore(counter(() => Math.random()))).toThrow("draws a random number");
  expect((await verify(counter(() => 3))).outcome.kind).toBe("held");
});

test.each<[string, Model<Sketch>]>([
  ["an invariant", counter(() => 3, { invariants: [({ nodes }) => nodes[0]!.state?.n !== 3 || forever()] })],
  ["`initial`", { ...counter(() => 3), protocol: { ...counter(() => 3).protocol, initial: forever } }],
])("verify reports %s that never returns", async (_, model) => {
  await expect(verify(model, quick)).rejects.toThrow(
    "`initial`, or a property or predicate of the model, never ends",
  );
});

test("verify reports a step that sleeps forever", async () => {
  const sleep = () => Number(Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0));
  await expect(verify(counter(sleep), { stepSeconds: 0.2 })).rejects.toThrow(report);
});

test("a check whose own work outlasts the limit starts again with a longer one", async () => {
  let attempts = 0;
  const result = await withWatchdog(0.1, async (watch) =>
    watch(() => (++attempts === 1 ? forever() : "done")),
  );
  expect([result, attempts]).toEqual(["done", 2]);
});

test("after one search has run out of work, the other exhaustive stages are skipped, but not the random ones", async () => {
  const endless = modelOf(7, { invariants: [() => true] }, ({ n = 0 }) => [
    { n: n + 1, ids: Array(2_000).fill(n) },
    timer,
  ]);
  const result = await verifyInStages([
    { name: "an endless model", model: endless },
    { name: "a small one", model: counter(() => 3) },
    { name: "a large one", model: counter(() => 3), runs: 10 },
  ]);
  const shown = displayOf(result)!();
  expect(shown["text/plain"].split("\n")).toEqual([
    "No violation found in a sketch, but the check is inconclusive.",
    expect.stringContaining("Inconclusive for an endless model. The search reached its limit on work"),
    "Skipped for a small one, because an earlier search reached its limit on work.",
    "Only tried for a large one: no violation in 10 random runs.",
  ]);
  expect(result.results[1]!.outcome).toEqual({ kind: "bound reached", bound: "stopped" });
}, 120_000);
