import { spawnSync } from "node:child_process";
import { join } from "node:path";
import { expect, it } from "vitest";
import { ignoresPermissions } from "../../support/locks.ts";
import { needs, needsLinux, skipping, whyNoProgram } from "../../support/needs.ts";

const needsRoot = skipping(ignoresPermissions ? undefined : "only root needs this detour");
const options = {
  ...needs(whyNoProgram("setpriv", "util-linux")),
  ...needsRoot,
  ...needsLinux,
  timeout: 300_000,
};

it("the tests of locked files pass once root has given up its right to read every file", options, () => {
  const vitest = [
    "node_modules/vitest/vitest.mjs",
    "run",
    "--mode",
    "solution",
    "--maxWorkers",
    "1",
    "test/cli/locked-files",
    "test/cli/e2e/locked-watch",
  ];
  const { status, stdout, stderr } = spawnSync(
    "setpriv",
    ["--bounding-set=-dac_override,-dac_read_search", process.execPath, ...vitest],
    {
      cwd: join(import.meta.dirname, "../../.."),
      env: { ...process.env, NO_COLOR: "1", FORCE_COLOR: undefined },
      encoding: "utf8",
    },
  );
  expect(status, stdout + stderr).toBe(0);
  expect(stdout).toMatch(/Tests +\d+ passed \(/);
});
