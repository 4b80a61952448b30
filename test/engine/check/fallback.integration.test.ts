import { expect, onTestFinished, test, vi } from "vitest";
import { verify } from "../../../src/tools/verify/index.ts";
import { TimeLimitError, withTimeLimit } from "../../../src/tools/verify/time-limit.ts";
import {
  AbandonedSpeculation,
  explore,
  guardSpeculation,
  type Model,
} from "../../../src/engine/check/index.ts";
import type { Context } from "../../../src/protocols/core/index.ts";
import { modelOf, send, type Sketch } from "./sketch.ts";

/** A node sends itself one message. */
const once = (onDuplicate: (context: Context) => number, rest: Partial<Model<Sketch>> = {}) =>
  modelOf(1, { invariants: [() => true], ...rest }, ({ n = 0 }, input, context) =>
    input.kind === "start" ? [{}, send(0)] : [{ n: n === 0 ? 1 : onDuplicate(context) }],
  );

test.each([
  [0, "held"],
  [1, "not decided"],
])("with %i duplicates, a model that reads the clock on a duplicate is %s", async (duplication, kind) => {
  const model = once(({ now }) => 1 + now, { network: { kind: "unordered", duplication } });
  const { outcome, report } = await verify(model);
  expect(outcome.kind).toBe(kind);
  expect(report.deadMessages).toBe(duplication === 0 ? "kept" : "left out");
});

test.each<[string, (context: Context) => number]>([
  ["reads the clock", ({ now }) => Number(now >= 0)],
  ["throws", () => JSON.parse("{")],
])("a step that %s adds no assumption if no run takes it", (_, onDuplicate) => {
  expect(explore(once(onDuplicate))).not.toHaveProperty("assumptions");
});

test("a step that reads the clock adds an assumption if a run takes it", () => {
  const model = once(({ now }) => Number(now >= 0), { network: { kind: "unordered", duplication: 1 } });
  expect(explore(model).assumptions).toEqual([expect.stringContaining("reads `context.now`")]);
});

test("a search that reads the clock is not repeated if it took no speculative step", () => {
  const model = once(({ now }) => 1 + now, { network: { kind: "set" }, deadMessages: "kept" });
  const step = vi.spyOn(model.protocol, "step");
  const { readsClock, handlerCalls } = explore(model);
  expect(readsClock).toBe(true);
  expect(step).toHaveBeenCalledTimes(handlerCalls);
});

test("verify ends a speculative step that never returns, and still notices impure steps afterwards", async () => {
  const endless = once(() => {
    for (;;);
  });
  const { random } = Math;
  expect((await verify(endless, { seconds: 4 })).outcome.kind).toBe("held");
  expect(Math.random).toBe(random);
  expect(() => explore(once(() => Math.random(), { network: { kind: "set" } }))).toThrow(
    "draws a random number",
  );
  expect(explore(once(() => 1)).ended).toBe("exhausted");
});

test("a search whose speculative work is abandoned keeps all messages", () => {
  expect(explore(once(() => 1))).toMatchObject({ ended: "exhausted", deadMessages: "left out" });
  onTestFinished(
    guardSpeculation(() => {
      throw new AbandonedSpeculation();
    }),
  );
  expect(explore(once(() => 1))).toMatchObject({ ended: "exhausted", deadMessages: "kept" });
});

test("withTimeLimit passes on results and errors", () => {
  expect(withTimeLimit(60, () => 7)).toBe(7);
  expect(() => withTimeLimit(60, () => JSON.parse("{"))).toThrow(SyntaxError);
  expect(() => withTimeLimit(0.01, () => /(a*)*b/.test("a".repeat(99)))).toThrow(TimeLimitError);
});
