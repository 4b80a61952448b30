import { expect, test } from "vitest";
import { describeBounds } from "../../../src/course/verify/effort.ts";
import { unchanged } from "../../../src/protocols/core/index.ts";

test("the bounds say that step invariants do not see across a crash, if there can be one", () => {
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
