import { spawnSync } from "node:child_process";
import { expect, it } from "vitest";
import { root } from "../../../dev/places.ts";

it("`npx vitest run exercises/ballots` finds its tests on the Node that npm runs on, which is Node 20 in CI", () => {
  const node = process.env["npm_node_execpath"] ?? process.execPath;
  const args = ["node_modules/vitest/vitest.mjs", "list", "--filesOnly", "exercises/ballots"];
  const { status, stdout, stderr } = spawnSync(node, args, { cwd: root, encoding: "utf8" });
  expect(status, stderr).toBe(0);
  expect(stdout).toContain("ballots.test.ts");
});
