import { spawn } from "node:child_process";
import { once } from "node:events";
import { mkdirSync, realpathSync, writeFileSync } from "node:fs";
import { delimiter, dirname, join } from "node:path";
import { expect, it } from "vitest";
import { environmentOfOwnNode } from "../../../src/platform/runtime/node.ts";
import { folderOfTest } from "../../support/folders.ts";
import { needsPosix } from "../../support/needs.ts";

const name = process.platform === "win32" ? "node.exe" : "node";

/** Folders with the given files, in an empty one. */
function folders(files: Readonly<Record<string, readonly string[]>>): (folder: string) => string {
  const root = realpathSync(folderOfTest());
  for (const [folder, names] of Object.entries(files)) {
    mkdirSync(join(root, folder), { recursive: true });
    for (const each of names) writeFileSync(join(root, folder, each), "", { mode: 0o755 });
  }
  return (folder) => join(root, folder);
}

it("environmentOfOwnNode puts this Node on the PATH just before the system's Node", () => {
  const at = folders({ "venv/bin": ["python"], "machine/bin": [name, "npm"], "own/bin": [name] });
  const env = { PATH: [at("venv/bin"), at("machine/bin")].join(delimiter) };
  const own = join(at("own/bin"), name);
  expect(environmentOfOwnNode(env, own)).toEqual({
    PATH: [at("venv/bin"), at("own/bin"), at("machine/bin")].join(delimiter),
    // npm still finds the machine's settings and global packages.
    PREFIX: process.platform === "win32" ? at("machine/bin") : dirname(at("machine/bin")),
  });
  expect(environmentOfOwnNode({ ...env, PREFIX: "/mine" }, own)).not.toHaveProperty("PREFIX");
});

it("environmentOfOwnNode changes nothing for the system's Node, and appends to a PATH with none", () => {
  const at = folders({ "machine/bin": [name], empty: [] });
  const own = join(at("machine/bin"), name);
  expect(environmentOfOwnNode({ PATH: at("machine/bin") }, own)).toEqual({});
  expect(environmentOfOwnNode({ PATH: at("empty") }, own)).toEqual({
    PATH: [at("empty"), at("machine/bin")].join(delimiter),
  });
});

/** Starts a parent that runs a shell script in its place, and sends the parent a signal once the script is ready. */
async function exitCodeAfter(signal: NodeJS.Signals, platform: string, script: string) {
  const parent = `Object.defineProperty(process, "platform", { value: "${platform}" });
    const { runInstead } = await import("${new URL("../../../src/platform/runtime/node.ts", import.meta.url).href}");
    const ended = runInstead("/bin/sh", ["-c", ${JSON.stringify(`echo ready; ${script}`)}]);
    process.on("${signal}", () => console.error("signalled"));
    process.exit(await ended);`;
  const child = spawn(process.execPath, ["--input-type=module", "--eval", parent]);
  child.stdout.once("data", () => child.kill(signal));
  child.stderr.once("data", () => child.stdin.end("\n"));
  const [code] = (await once(child, "close")) as unknown[];
  return code;
}

it.each([
  ["SIGINT", 130],
  ["SIGTERM", 143],
] as const)("runInstead forwards %s, and returns %i as a shell does", needsPosix, async (signal, code) => {
  expect(await exitCodeAfter(signal, "linux", "exec sleep 10")).toBe(code);
});

it("on Windows, runInstead lets the child finish when the console is closed", needsPosix, async () => {
  expect(await exitCodeAfter("SIGHUP", "win32", "read line; exit 7")).toBe(7);
});
