import { spawnSync } from "node:child_process";
import { mkdir, mkdtemp, readFile, rm, writeFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterAll, expect, it } from "vitest";
import { program } from "../../support/program.ts";

const folder = await mkdtemp(join(tmpdir(), "cli-files-"));
afterAll(async () => rm(folder, { recursive: true }));

const node = (...args: readonly string[]) =>
  spawnSync(process.execPath, args, { cwd: folder, encoding: "utf8" });

it("paxoslab history rejects a history too large for the heap, and suggests a sufficient size", async () => {
  const write = (value: number): string =>
    ["invoke", "ok"].map((type) => `{:process 0, :type :${type}, :f :write, :value ${value}}\n`).join("");
  await writeFile(
    join(folder, "long.edn"),
    Array.from({ length: 40_000 }, (_, value) => write(value)).join(""),
  );
  const refused = node("--max-old-space-size=50", program, "history", "long.edn");
  expect(refused).toMatchObject({ status: 4, stderr: expect.stringContaining("40,000 calls need about") });
  const [flag = ""] = /--max-old-space-size=\d+/.exec(refused.stderr) ?? [];
  expect(node(flag, program, "history", "long.edn").stdout).toContain("Nothing was checked");
});

it("paxoslab work prints “1 file” in the singular, and exits with 1 if it rejects an entry", async () => {
  await mkdir(join(folder, "mine/exercises/ballots"), { recursive: true });
  await writeFile(join(folder, "mine/exercises/ballots/ballots.ts"), "export const mine = 1;\n");
  expect(node(program, "work", "save", "all.json", "--work", "mine").stdout).toMatchInlineSnapshot(`
    "Saved 1 file to all.json.
    "
  `);
  expect(node(program, "work", "open", "all.json", "--work", "there")).toMatchObject({
    status: 0,
    stdout: expect.stringContaining("Imported 1 file."),
  });
  const saved = await readFile(join(folder, "all.json"), "utf8");
  await writeFile(join(folder, "odd.json"), saved.replace("exercises/ballots/ballots.ts", "no work.txt"));
  expect(node(program, "work", "open", "odd.json", "--work", "there").status).toBe(1);
});

it("paxoslab run reports a script's error with its source file and line", async () => {
  await writeFile(join(folder, "fails.ts"), "const one: number = 1;\n\nthrow new Error(String(one));\n");
  expect(node(program, "run", "fails.ts").stderr).toMatch(/^Error: 1\s+at .*fails\.ts:3:7/m);
});

it.each([
  ["history", "merged.edn"],
  ["experiment", "merged.mjs"],
])("paxoslab %s names the conflict markers in %s", async (command, name) => {
  await writeFile(join(folder, name), "\n<<<<<<< HEAD\n1\n=======\n2\n>>>>>>> main\n");
  expect(node(program, command, name).stderr).toMatch(/merged.* Git conflict markers .*line 2/);
});
