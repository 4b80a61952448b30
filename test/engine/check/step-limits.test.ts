import * as fc from "fast-check";
import { describe, expect, it } from "vitest";
import { OutputLimit, SizeGuard, stepLimits } from "../../../src/engine/check/index.ts";
import { formatThrown, sizeOf } from "../../../src/protocols/core/index.ts";

const huge = "x".repeat(stepLimits.bytes);

describe("sizeOf", () => {
  it("never exceeds the length of the JSON", async () => {
    const isLowerBound = (data: unknown) => sizeOf(data, new WeakMap()) <= JSON.stringify(data).length;
    await fc.assert(fc.property(fc.jsonValue(), isLowerBound), { seed: 1 });
  });

  it("counts a shared part each time, without visiting it each time", () => {
    let data: unknown = "leaf";
    for (let level = 0; level < 50; level++) data = [data, data];
    expect(sizeOf(data, new WeakMap())).toBeGreaterThan(2 ** 50);
  });

  it("counts the entries of a Map, and gives up on data that contains itself", () => {
    const circular: unknown[] = [];
    circular.push(circular, circular);
    expect(sizeOf(new Map([[1, huge]]), new WeakMap())).toBeGreaterThan(huge.length);
    expect(sizeOf(circular, new WeakMap())).toBeNaN();
  });
});

describe("SizeGuard", () => {
  it.each([
    [
      { state: { term: 1, log: { entries: [huge] } }, effects: [] },
      "its state has grown to more than 4 MB, mostly in `log.entries`.",
    ],
    [
      { state: 0, effects: [{ kind: "send", to: 0, message: { past: huge } }] },
      "a message has grown to more than 4 MB, mostly in `past`.",
    ],
    [
      { state: 0, effects: [{ kind: "persist", value: [huge] }] },
      "the persisted value has grown to more than 4 MB.",
    ],
  ] as const)("names the part and the field that are too large (%#)", (transition, sentence) => {
    expect(new SizeGuard().problem(transition)).toContain(sentence);
  });

  it("allows a broadcast that is too large only in total", () => {
    const message = huge.slice(0, 2 ** 20);
    const effects = Array.from({ length: 9 }, (_, to) => ({ kind: "send", to, message }) as const);
    expect(new SizeGuard().problem({ state: message, effects })).toBeNull();
  });

  it("notices a state that grows in place", () => {
    const [guard, state] = [new SizeGuard(), { log: [huge.slice(0, 1_000)] }];
    guard.problem({ state, effects: [] });
    state.log.push(huge);
    const problems = Array.from({ length: 100 }, () => guard.problem({ state, effects: [] }));
    expect(problems.at(-1)).toContain("mostly in `log`");
  });
});

describe("OutputLimit", () => {
  it("cuts the output of a step, says so once, and starts afresh with the next step", () => {
    const limit = new OutputLimit();
    expect(limit.take(huge)).toBe(`${"x".repeat(stepLimits.printed.step)} … (further output omitted)\n`);
    expect(limit.take("more")).toBe("");
    limit.beginStep();
    expect(limit.take("more")).toBe("more");
  });

  it("cuts the output of a run for good", () => {
    const limit = new OutputLimit(5);
    const taken = ["abc", "def", "ghi"].map((text) => (limit.beginStep(), limit.take(text)));
    expect(taken).toEqual(["abc", "de … (further output omitted)\n", ""]);
  });
});

it.each([
  [new RangeError("too far"), "RangeError: too far"],
  [{ code: 7 }, '{"code":7}'],
  [Object.assign(Object.create(null), { code: 7 }), '{"code":7}'],
  [[{ code: 7 }], '[{"code":7}]'],
  [{ toString: () => "its own text" }, "its own text"],
  [null, "null"],
])("formatThrown shows what was thrown (%#)", (thrown, text) => {
  expect(formatThrown(thrown)).toBe(text);
});
