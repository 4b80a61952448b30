import { expect, test } from "vitest";
import { knob } from "../../src/figures/index.ts";

/** What the cell publishes, as the kernel would show it in JupyterLab. */
function published(
  work: () => unknown,
  type = "text/plain",
): { readonly value: unknown; readonly texts: readonly string[] } {
  const texts: string[] = [];
  const key = Symbol.for("paxoslab.publish");
  Reflect.set(globalThis, key, ({ data }: { readonly data: Record<string, string> }) => {
    texts.push(data[type] ?? "");
  });
  try {
    return { value: work(), texts };
  } finally {
    Reflect.deleteProperty(globalThis, key);
  }
}

test.each([
  [() => knob("wards down", { from: 0, to: 5, start: 3, unit: "of 5" }), 3, "wards down: 3 of 5"],
  [() => knob("seed", { from: 1 }), 1, "seed: 1"],
  [() => knob("Bandra is late", true), true, "Bandra is late: yes"],
  [() => knob("first", ["Bandra", "Kurla"]), "Bandra", "first: Bandra"],
])("knob returns and prints its initial value outside the lab (%#)", (turn, value, text) => {
  expect(published(turn)).toEqual({ value, texts: [text] });
});

test.each([
  [() => knob("down", { from: 0, to: 5 }), "set <code>start</code> to a value from 0 to 5."],
  [() => knob("seed", { from: 1 }), "set <code>start</code> to 1 or more."],
  [() => knob("late", true), "pass <code>false</code> instead of <code>true</code>."],
  [() => knob("first", ["Bandra", "Kurla"]), "pass a list that starts with your choice of"],
])("knob explains in JupyterLab how to change its value in the cell (%#)", (turn, advice) => {
  expect(published(turn, "text/html").texts).toEqual([expect.stringContaining(advice)]);
});

test("knob rejects an out-of-range start, a zero step and an empty list of choices", () => {
  expect(() => knob("loss", { from: 0, to: 50, start: 60 })).toThrowErrorMatchingInlineSnapshot(
    `[RangeError: The knob "loss" starts at 60, but its value must be from 0 to 50.]`,
  );
  expect(() => knob("loss", { from: 0, step: 0 })).toThrowErrorMatchingInlineSnapshot(
    `[RangeError: The step of the knob "loss" must be greater than 0; got 0.]`,
  );
  expect(() => knob("who", [])).toThrowErrorMatchingInlineSnapshot(
    `[RangeError: The knob "who" has no choices; it needs at least one.]`,
  );
});
