import { execSync, spawnSync } from "node:child_process";
import { once } from "node:events";
import { copyFileSync, existsSync, readFileSync, rmSync } from "node:fs";
import { createServer, type AddressInfo } from "node:net";
import { join } from "node:path";
import { beforeEach, describe, expect, test } from "vitest";
import { root } from "../../dev/places.ts";
import { folderOfTest, writeFiles } from "../support/folders.ts";

const installing = "Installing the dependencies from package-lock.json …";

let cwd: string;
const textOf = (file: string): string => readFileSync(join(cwd, file), "utf8");
const installedVersion = (): string => JSON.parse(textOf("node_modules/tool/package.json")).version;

/** Makes the package depend on this version of a tool, as `git pull` might. */
function lockTool(version: string): void {
  const elsewhere = writeFiles(folderOfTest(), {
    "tool/package.json": JSON.stringify({ name: "tool", version }),
    "package.json": JSON.stringify({ devDependencies: { tool: `file:tool-${version}.tgz` } }),
  });
  execSync("npm pack --silent ./tool && npm install --silent --package-lock-only --no-audit", {
    cwd: elsewhere,
  });
  for (const file of ["package.json", "package-lock.json", `tool-${version}.tgz`])
    copyFileSync(join(elsewhere, file), join(cwd, file));
}

/** Makes it also depend on a package from the registry. */
function lockDownload(): void {
  const [manifest, lock] = ["package.json", "package-lock.json"].map((file) => JSON.parse(textOf(file)));
  manifest.dependencies = lock.packages[""].dependencies = { remote: "1.0.0" };
  lock.packages["node_modules/remote"] = { version: "1.0.0" };
  writeFiles(cwd, { "package.json": JSON.stringify(manifest), "package-lock.json": JSON.stringify(lock) });
}

const install = (env = {}) =>
  spawnSync(process.execPath, [join(root, "dev/install.js")], {
    cwd,
    env: { ...process.env, ...env },
    encoding: "utf8",
  });

/** Settings for a registry on a port that nothing listens on. */
async function unreachableRegistry() {
  const server = createServer().listen(0, "127.0.0.1");
  await once(server, "listening");
  const { port } = server.address() as AddressInfo;
  await server[Symbol.asyncDispose]();
  return {
    npm_config_registry: `http://127.0.0.1:${port}`,
    npm_config_noproxy: "127.0.0.1",
    npm_config_fetch_retries: "0",
  };
}

describe("install.js", () => {
  beforeEach(() => {
    cwd = folderOfTest();
    lockTool("1.0.0");
  });

  test("installs the development dependencies once, also with NODE_ENV=production", () => {
    const first = install({ NODE_ENV: "production" });
    expect(first).toMatchObject({ status: 0, stdout: expect.stringContaining(installing) });
    expect(installedVersion()).toBe("1.0.0");
    expect(install()).toMatchObject({ status: 0, stdout: "", stderr: "" });
  });

  test("does nothing after npm ci", () => {
    execSync("npm ci --silent --no-audit", { cwd });
    expect(install()).toMatchObject({ status: 0, stdout: "", stderr: "" });
  });

  test("follows a new lock file without rewriting it, and keeps the caches in node_modules", () => {
    install();
    writeFiles(cwd, { "node_modules/.cache/dev/notes.md": "mine" });
    lockTool("2.0.0");
    const lock = textOf("package-lock.json");
    expect(install().status).toBe(0);
    expect(installedVersion()).toBe("2.0.0");
    expect(textOf("package-lock.json")).toBe(lock);
    expect(textOf("node_modules/.cache/dev/notes.md")).toBe("mine");
    expect(install().stdout).toBe("");
  });

  test("repeats an installation that was cut off", () => {
    writeFiles(cwd, {
      "node_modules/tool/package.json": JSON.stringify({ name: "tool", version: "1.0.0" }),
      "node_modules/tool/half-written": "",
    });
    expect(install().status).toBe(0);
    expect(existsSync(join(cwd, "node_modules/tool/half-written"))).toBe(false);
    expect(installedVersion()).toBe("1.0.0");
  });

  test("says what to do if the registry cannot be reached, and keeps what was installed", async () => {
    install();
    lockDownload();
    const failure = {
      status: 69,
      stderr: expect.stringMatching(/ECONNREFUSED[^]*paxoslab: .* needs access to the npm registry.*\n$/),
    };
    const offline = await unreachableRegistry();
    expect(install(offline)).toMatchObject(failure);
    expect(installedVersion()).toBe("1.0.0");
    rmSync(join(cwd, "node_modules"), { recursive: true });
    expect(install(offline)).toMatchObject(failure);
  });
});
