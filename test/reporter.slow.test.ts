import { execFile } from "node:child_process";
import { join } from "node:path";
import { promisify } from "node:util";
import { expect, test } from "vitest";
import { folderOfTest, writeFiles } from "./folders.ts";

test("the reporter ends a run whose worker is blocked, and names the file", async () => {
  const cwd = writeFiles(folderOfTest(), {
    "vitest.config.mjs": `
      const { Reporter } = await import(${JSON.stringify(new URL("reporter.ts", import.meta.url).href)});
      export default { test: { globals: true, pool: "threads", testTimeout: 100, reporters: [new Reporter([], 3_000)] } };`,
    "blocked.test.js": `test("never returns", () => { for (;;); });`,
  });
  const vitest = join(import.meta.dirname, "../node_modules/vitest/vitest.mjs");

  await expect(
    promisify(execFile)(process.execPath, [vitest, "run", "--configLoader", "native"], {
      cwd,
      timeout: 120_000,
    }),
  ).rejects.toMatchObject({ code: 1, stderr: expect.stringContaining("blocked.test.js hangs") });
});
