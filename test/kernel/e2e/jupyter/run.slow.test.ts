import { spawnSync } from "node:child_process";
import { writeFile } from "node:fs/promises";
import { join } from "node:path";
import { beforeAll, expect, it } from "vitest";
import { installKernelSpec } from "../../../../src/kernel/client/index.ts";
import { python, whyNoPython } from "../../../support/python.ts";
import { folderOfSuite } from "../../../support/folders.ts";
import { needs } from "../../../support/needs.ts";

const whyNot = whyNoPython("jupyter_client");

const folder = folderOfSuite();
beforeAll(async () => {
  await installKernelSpec({ kind: "prefix", prefix: folder });
});

/** `jupyter run --kernel=paxoslab …`, and what it printed. */
function jupyterRun(
  args: readonly string[],
  input: string,
): { readonly status: number | null; readonly stdout: string; readonly stderr: string } {
  return spawnSync(python, ["-m", "jupyter_client.runapp", "--kernel=paxoslab", ...args], {
    input,
    encoding: "utf8",
    cwd: folder,
    env: { ...process.env, JUPYTER_PATH: join(folder, "share", "jupyter") },
  });
}

it("jupyter run executes a file that prompts for input", needs(whyNot), async () => {
  await writeFile(
    join(folder, "script.ts"),
    "console.log('Hello', prompt('Who?')); throw new Error('stop');",
  );
  const { status, stdout, stderr } = jupyterRun(["script.ts"], "Asha\n");
  expect(stdout).toBe("Who? Hello Asha\n");
  expect(stderr).toContain("Error: stop\n    at In [1]:1:");
  expect(status).toBe(1);
});

it("jupyter run executes code from stdin", needs(whyNot), () => {
  expect(jupyterRun([], "const n: number = 41;\nconsole.log(n + 1);")).toMatchObject({
    status: 0,
    stdout: "42\n",
  });
});
