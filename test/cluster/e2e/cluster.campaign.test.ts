import { spawnSync } from "node:child_process";
import { join } from "node:path";
import { expect, it } from "vitest";
import { program } from "../../support/program.ts";

const solutions = join(import.meta.dirname, "../../../solutions");

it("the reference solutions stay linearizable through a minute of kills, partitions and pauses", () => {
  const args = [
    program,
    "cluster",
    "run",
    solutions,
    "--for",
    "60s",
    "--nemesis",
    "kill,cut,pause",
    "--seed",
    "7",
  ];
  const { status, stdout, stderr } = spawnSync(process.execPath, args, { encoding: "utf8" });
  expect(stdout + stderr).toContain("Linearizable, and no acknowledged write was lost");
  expect(stdout).toMatch(/power failure|killed/);
  expect(status).toBe(0);
}, 600_000);
