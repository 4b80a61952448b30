import { spawn } from "node:child_process";
import { once } from "node:events";
import { appendFileSync, existsSync, readdirSync, readFileSync, utimesSync } from "node:fs";
import { join } from "node:path";
import { text } from "node:stream/consumers";
import { beforeEach, describe, expect, it, onTestFinished } from "vitest";
import { serveRegistry, type Files, type Registry } from "../../kernel/e2e/registry.ts";
import { folderOfTest, writeFiles } from "../../support/folders.ts";
import { needsPosix } from "../../support/needs.ts";

// npm is real, and the registry is a local server. A download blocks its process, so each runs in a child.

const program = `
  import { mkdirSync, renameSync } from "node:fs";
  import { download } from "${new URL("../../../src/platform/runtime/download.ts", import.meta.url).href}";
  mkdirSync("cache", { recursive: true });
  download(process.cwd() + "/cache/tool", {
    packages: { tool: "2.0.0" },
    program: "run",
    finish: ({ modules, result }) => renameSync(modules + "/tool/run", result + "/run"),
  });`;

let folder: string;
let cache: string;
beforeEach(() => {
  // npm censors a UUID in the paths that it prints.
  folder = writeFiles(join(folderOfTest(), "123e4567-e89b-12d3-a456-426614174000"), {
    "program.mjs": program,
  });
  cache = join(folder, "cache");
});

async function downloadTool() {
  const inherited = Object.entries(process.env).filter(([name]) => !/^npm_|_proxy$/i.test(name));
  const env = {
    ...Object.fromEntries(inherited),
    npm_config_cache: join(folder, "npm"),
    npm_config_userconfig: join(folder, "npmrc"),
    npm_config_update_notifier: "false",
    // As under `npm pack --dry-run`, which runs our scripts.
    npm_config_dry_run: "true",
  };
  const child = spawn(process.execPath, ["program.mjs"], { cwd: folder, env });
  const [stderr] = await Promise.all([text(child.stderr), once(child, "close")]);
  return { code: child.exitCode, stderr };
}

const tool = (version = "2.0.0", scripts = {}): Files => ({
  "package.json": JSON.stringify({ name: "tool", version, scripts }),
  run: version,
});

const downloaded = (): string => readFileSync(join(cache, "tool/run"), "utf8");

/** Starts a registry, and names it in a configuration file of npm, by default the user's. */
async function registryWith(packages: readonly Files[], config = "npmrc"): Promise<Registry> {
  const registry = await serveRegistry(packages);
  onTestFinished(registry.close);
  writeFiles(folder, { [config]: `registry=${registry.address}\n` });
  return registry;
}

describe("a download", needsPosix, () => {
  it("survives concurrent starts and the remains of an interrupted one", async () => {
    await registryWith([tool()]);
    writeFiles(cache, { "download-abandoned/result/run": "half" });
    utimesSync(join(cache, "download-abandoned"), 0, 0);
    expect(await Promise.all([downloadTool(), downloadTool()])).toMatchObject([{ code: 0 }, { code: 0 }]);
    expect([readdirSync(cache), downloaded()]).toEqual([["tool"], "2.0.0"]);
  });

  it("replaces one whose program has been deleted", async () => {
    await registryWith([tool()]);
    writeFiles(cache, { "tool/LICENSE": "MIT" });
    await downloadTool();
    expect(downloaded()).toBe("2.0.0");
  });

  it("runs no install script", async () => {
    const trace = join(folder, "ran");
    await registryWith([tool("2.0.0", { postinstall: `touch "${trace}"` })]);
    await downloadTool();
    expect([existsSync(trace), downloaded()]).toEqual([false, "2.0.0"]);
  });

  it("leaves nothing behind if the package fails its check", async () => {
    await registryWith([{ "package.json": tool()["package.json"]! }]);
    expect((await downloadTool()).stderr).toContain("ENOENT");
    expect(readdirSync(cache)).toEqual([]);
  });

  it("quotes npm's error when the registry cannot be reached", async () => {
    (await registryWith([])).close();
    expect((await downloadTool()).stderr).toMatch(/npm failed \(ECONNREFUSED: .*127\.0\.0\.1/);
    expect(readdirSync(cache)).toEqual([]);
  });

  it("uses the .npmrc of a project whose devEngines exclude npm, and keeps no copy of it", async () => {
    const users = await registryWith([]);
    await registryWith([tool()], ".npmrc");
    const devEngines = { packageManager: { name: "pnpm", onFail: "download" } };
    writeFiles(folder, { "package.json": JSON.stringify({ devEngines }) });
    expect(await downloadTool()).toMatchObject({ code: 0 });
    expect(users.asked).toEqual([]);
    expect(readdirSync(cache, { recursive: true }).filter((path) => path.includes(".npmrc"))).toEqual([]);
  });

  it("names a missing version, and then refreshes npm's list of versions even if the user prefers the cache", async () => {
    const registry = await registryWith([tool("1.0.0")]);
    appendFileSync(join(folder, "npmrc"), "prefer-offline=true\n");
    expect((await downloadTool()).stderr).toContain(
      "npm failed (ETARGET: No matching version found for tool@2.0.0",
    );
    await registry.publish(tool());
    expect(await downloadTool()).toMatchObject({ code: 0 });
  });
});
