/** Stands in for the module "vitest", so that one process can run the same synchronous tests thousands of times. */
import assert from "node:assert/strict";
import { chai, expect } from "vitest";

/** The top-level `describe` and `it` blocks of the files imported so far. Nested blocks run as part of them. */
export const blocks: (() => void)[] = [];
let isRunning = false;

export function it(title: string, body: () => unknown): void {
  if (isRunning) return assert(!(body() instanceof Promise), `The test "${title}" must be synchronous.`);
  blocks.push(() => {
    isRunning = true;
    try {
      it(title, body);
    } finally {
      isRunning = false;
    }
  });
}

it.each = (rows: readonly unknown[]) => (title: string, body: (...row: unknown[]) => unknown) => {
  for (const row of rows)
    it(title, () => (rows.every(Array.isArray) ? body(...(row as unknown[])) : body(row)));
};

// Inline snapshots need vitest's own runner. Here a snapshot stands for the value that the unmutated code gave.
const originals = new Map<string, unknown>();

function expectOriginal(value: unknown, snapshot: string): void {
  if (!originals.has(snapshot)) originals.set(snapshot, value);
  expect(value).toEqual(originals.get(snapshot));
}

chai.Assertion.addMethod("toMatchInlineSnapshot", function (this: object, snapshot: string) {
  expectOriginal(chai.util.flag(this, "object"), snapshot);
});
chai.Assertion.addMethod("toThrowErrorMatchingInlineSnapshot", function (this: object, snapshot: string) {
  assert.throws(chai.util.flag(this, "object") as () => void, (error) => {
    expectOriginal(String(error), snapshot);
    return true;
  });
});

export { expect, it as describe };
