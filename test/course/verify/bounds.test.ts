import { expect, test } from "vitest";
import { describeBounds } from "../../../src/course/verify/effort.ts";
import { unchanged } from "../../../src/protocols/core/index.ts";

test("describeBounds notes that step invariants do not span a crash, if crashes are enabled", () => {
  const model = {
    protocol: { name: "idle", initial: () => 0, step: unchanged },
    nodes: 1,
    stepInvariants: [{ name: "no step lowers the term", holds: () => true }],
  };
  expect(describeBounds({ ...model, crashes: { most: 1 } }).join()).toContain(
    "step invariants do not compare",
  );
  expect(describeBounds(model).join()).not.toContain("step invariants");
});
