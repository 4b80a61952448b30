import { totalmem } from "node:os";
import { expect, it, onTestFinished, vi } from "vitest";
import { usableMemory } from "../../../src/platform/runtime/memory.ts";

it.each([
  ["a container's limit", 2 ** 28, 2 ** 28],
  ["no limit", 0, totalmem()],
  ["the limit that Linux reports when there is none", 2 ** 64, totalmem()],
])("usableMemory returns the effective limit, given %s", (_, limit, expected) => {
  const constrained = vi.spyOn(process, "constrainedMemory").mockReturnValue(limit);
  onTestFinished(() => constrained.mockRestore());
  expect(usableMemory()).toBe(expected);
});
