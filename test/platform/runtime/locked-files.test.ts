import { existsSync, renameSync } from "node:fs";
import { join } from "node:path";
import { afterEach, expect, it, vi } from "vitest";
import { removeTemporary, withRetries } from "../../../src/platform/runtime/index.ts";
import { folderOfTest, writeFiles } from "../../support/folders.ts";
import { needsLinux } from "../../support/needs.ts";

afterEach(() => void vi.restoreAllMocks());

it("withRetries repeats a rename until nothing is in its way", () => {
  const folder = writeFiles(folderOfTest(), { "new/node": "", "old/licence": "" });
  withRetries((isRetry) => {
    if (isRetry) removeTemporary(join(folder, "old"));
    renameSync(join(folder, "new"), join(folder, "old"));
  });
  expect(existsSync(join(folder, "old/node"))).toBe(true);
});

it("removeTemporary warns of a path that it cannot remove, and does not throw", needsLinux, () => {
  const write = vi.spyOn(process.stderr, "write");
  removeTemporary(join(folderOfTest(), "x".repeat(300)));
  expect(write).toHaveBeenCalledWith(expect.stringContaining("cannot be removed"));
});
