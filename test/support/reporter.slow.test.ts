import { spawnSync } from "node:child_process";
import { join } from "node:path";
import { expect, test } from "vitest";
import { folderOfTest, writeFiles } from "./folders.ts";

const urlOf = (file: string): string => JSON.stringify(new URL(file, import.meta.url).href);
const pathOf = (file: string): string => JSON.stringify(join(import.meta.dirname, file));

/** Runs one file of tests, with the reporter and the meter. */
function vitestOn(code: string, { pool = "forks", maxSilenceMs = 120_000 } = {}) {
  const cwd = writeFiles(folderOfTest(), {
    "vitest.config.mjs": `
      const { Reporter } = await import(${urlOf("reporter.ts")});
      export default { test: {
        globals: true, pool: "${pool}", testTimeout: 60_000,
        setupFiles: [${pathOf("cost/meter.ts")}], reporters: [new Reporter(["test/sums/two.slow.test.ts"], ${maxSilenceMs})],
      } };`,
    "test/sums/one.test.js": code,
  });
  const vitest = join(import.meta.dirname, "../../node_modules/vitest/vitest.mjs");
  return spawnSync(process.execPath, [vitest, "run", "--configLoader", "native"], {
    cwd,
    env: { ...process.env, NO_COLOR: "1", FORCE_COLOR: undefined },
    encoding: "utf8",
    timeout: 120_000,
  });
}

test("the reporter ends a run whose worker is blocked, and names the file", () => {
  const blocked = `test("never returns", () => { for (;;); });`;
  expect(vitestOn(blocked, { pool: "threads", maxSilenceMs: 3_000 })).toMatchObject({
    status: 1,
    stderr: expect.stringContaining("one.test.js hangs"),
  });
});

test("a run ends with its CPU time, and the command for the files that it left out", () => {
  const { status, stdout } = vitestOn(`
    test.each(["b"])("row %s", () => {
      const start = process.cpuUsage();
      while (process.cpuUsage(start).user < 1_100_000);
      throw new Error("wrong");
    });`);
  expect(status).toBe(1);
  expect(stdout).toMatch(
    /CPU time in all.*\n +\d+ s  test\/sums\n[^]* \d+ s  one: row b\n[^]*Tests +1 failed \(1\)/,
  );
  expect(stdout.trimEnd().split("\n").at(-1)).toBe(
    "Not run: 1 file of slow tests (browsers, kernels, sandboxes, lessons). Use: npm run test:all",
  );
});
