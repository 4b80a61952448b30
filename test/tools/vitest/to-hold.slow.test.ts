import { expect, it } from "vitest";
import "../../../src/tools/vitest/index.ts";
import { neverDecides, pinger } from "../../engine/check/pinger.ts";

const right = pinger();
const wrong = pinger({ properties: [neverDecides] });

it("toHold passes for a model that holds, and for a module that exports it", async () => {
  await expect(right).toHold();
  await expect({ default: right }).toHold();
});

it("toHold fails with the shortest counterexample", async () => {
  const failure = expect(wrong).toHold();
  await expect(failure).rejects.toThrow(/^Violated: never decides, in ping after 3 steps: node 0 decided\./);
  await expect(failure).rejects.toThrow(/1\. .*“?go”?.*\n.*2\. .*\n.*3\. .*decides/);
});

it("not.toHold passes for a violated model and fails for one that holds", async () => {
  await expect(wrong).not.toHold();
  await expect(expect(right).not.toHold()).rejects.toThrow("Held: ping");
});

it.each([
  ["the search is incomplete", right, { states: 2 }, "the state limit was reached"],
  ["the model has no properties", pinger({ sometimes: [] }), {}, "Vacuous: no property"],
])("toHold and not.toHold both fail if %s", async (_, model, bounds, sentence) => {
  await expect(expect(model).toHold(bounds)).rejects.toThrow(sentence);
  await expect(expect(model).not.toHold(bounds)).rejects.toThrow(sentence);
});

it("toHold stops before the test times out, and suggests a longer timeout", async ({ task }) => {
  // The matcher reads this, while vitest keeps the timeout that it started with: a slow machine cannot fail the test.
  Object.assign(task, { timeout: 300 });
  const counts = ({ count }: { count: number }): object => ({ state: { count: count + 1 }, effects: [] });
  const endless = pinger({ network: { kind: "set" }, deadMessages: "kept" }, counts);
  await expect(expect(endless).toHold()).rejects.toThrow("Give the test more time");
});

it("toHold rejects a value that is not a model", async () => {
  await expect(expect("lock.ts").toHold()).rejects.toThrow("toHold() expects a model");
});
