import { spawn, type ChildProcessWithoutNullStreams } from "node:child_process";
import { createHash } from "node:crypto";
import { once } from "node:events";
import {
  appendFileSync,
  chmodSync,
  existsSync,
  readdirSync,
  readFileSync,
  rmSync,
  utimesSync,
} from "node:fs";
import { join } from "node:path";
import { beforeEach, describe, expect, it, onTestFinished } from "vitest";
import { nodePackages } from "../../../src/platform/runtime/fallback-node.js";
import { serveRegistry, type Files, type Registry } from "../../kernel/e2e/registry.ts";
import { folderOfTest, writeFiles } from "../../support/folders.ts";
import { needsPosix } from "../../support/needs.ts";

// Shell scripts stand in for the 130 MB of a Node binary. npm is real, and the registry is a local server.
// pinned-nodes.campaign.test.ts downloads the real packages.

const runtime = new URL("../../../src/platform/runtime/", import.meta.url).href;
const pinned = nodePackages[`${process.platform}-${process.arch}`]!;

let folder: string;
let cache: string;
beforeEach(() => {
  // npm censors a UUID in the paths that it prints.
  folder = join(folderOfTest(), "123e4567-e89b-12d3-a456-426614174000");
  cache = join(folder, "cache");
});

/** Starts a program on a Node that claims to have the given version. */
function start(
  version: string,
  program: string,
  args: readonly string[] = [],
): ChildProcessWithoutNullStreams {
  writeFiles(folder, { "program.mjs": program });
  const claim = `data:text/javascript,Object.defineProperty(process.versions,"node",{value:"${version}"})`;
  const inherited = Object.entries(process.env).filter(([name]) => !/^npm_|_proxy$/i.test(name));
  const env = {
    ...Object.fromEntries(inherited),
    PAXOSLAB_NODE_CACHE: cache,
    npm_config_cache: join(folder, "npm"),
    npm_config_userconfig: join(folder, "npmrc"),
    npm_config_update_notifier: "false",
    // As under `npm pack --dry-run`, which runs our scripts.
    npm_config_dry_run: "true",
  };
  return spawn(process.execPath, ["--import", claim, "program.mjs", ...args], { cwd: folder, env });
}

async function outcome(child: ChildProcessWithoutNullStreams, onOutput = (_stdout: string): unknown => null) {
  let [stdout, stderr] = ["", ""];
  child.stdout.setEncoding("utf8").on("data", (text: string) => onOutput((stdout += text)));
  child.stderr.setEncoding("utf8").on("data", (text: string) => (stderr += text));
  const [code] = (await once(child, "close")) as unknown[];
  return { code, stdout, lines: stderr.split("\n").slice(0, -1) };
}

const command = (main = "console.log(...process.argv.slice(2));"): string =>
  `import { ensureNewNode } from "${runtime}node.js"; await ensureNewNode(); ${main}`;

describe("a command's Node version check", needsPosix, () => {
  function cacheNode(script: string): void {
    const path = `${pinned.name}-${pinned.version}/bin/node`;
    chmodSync(join(writeFiles(cache, { [path]: `#!/bin/sh\n${script}\n` }), path), 0o755);
  }

  it.each(["24.2.0", "26.0.0"])("accepts Node %s and downloads nothing", async (version) => {
    const result = await outcome(start(version, command(), ["run", "a b"]));
    expect(result).toEqual({ code: 0, stdout: "run a b\n", lines: [] });
    expect(existsSync(cache)).toBe(false);
  });

  const onWindows = (main: string): string => `Object.defineProperty(process, "platform", { value: "win32" });
    const { runInstead, suitableNode } = await import("${runtime}node.js"); ${main}`;

  it.each([
    ["24.14.0", false],
    ["24.15.0", true],
    ["25.2.0", false],
    ["25.9.0", true],
    ["26.0.0", true],
  ])("on Windows, accepts Node %s: %s", async (version, isAccepted) => {
    const { name, version: pin } = nodePackages[`win32-${process.arch}`]!;
    const fallback = `${name}-${pin}/bin/node.exe`;
    writeFiles(cache, { [fallback]: "" });
    const { stdout } = await outcome(start(version, onWindows("console.log(suitableNode());")));
    expect(stdout.trim()).toBe(isAccepted ? process.execPath : join(cache, fallback));
  });

  it("on Windows, lets the child finish when the console is closed", async () => {
    const main = `const ended = runInstead("/bin/sh", ["-c", "read line; exit 7"]);
      process.emit("SIGHUP");
      console.log("closed");
      process.exit(await ended);`;
    const child = start("24.15.0", onWindows(main));
    expect(await outcome(child, () => child.stdin.end("\n"))).toMatchObject({ code: 7 });
  });

  it.each(["20.19.0", "24.1.0"])(
    "restarts silently from Node %s, with its arguments and exit code",
    async (version) => {
      cacheNode('shift; for word; do echo "<$word>"; done; exit 7');
      const result = await outcome(start(version, command(), ["run", "a b"]));
      expect(result).toEqual({ code: 7, stdout: "<run>\n<a b>\n", lines: [] });
    },
  );

  it.each([
    ["SIGINT", "SIGINT"],
    ["SIGTERM", "SIGTERM"],
    ["SIGKILL", "SIGTERM"],
  ] as const)("on %s, sends %s to the restarted process", async (sent, received) => {
    cacheNode(`exec "${process.execPath}" "$@"`);
    const main = `process.on("${received}", () => process.exit(console.log("stopped")));
      setInterval(() => undefined, 1_000);
      console.log("ready");`;
    const child = start("20.19.0", command(main));
    const result = await outcome(child, (stdout) => stdout === "ready\n" && child.kill(sent));
    expect(result.stdout).toBe("ready\nstopped\n");
  });

  it("does not restart forever if the fallback is too old as well", async () => {
    cacheNode(`exec "${process.execPath}" "$@"`);
    const program = `Object.defineProperty(process.versions, "node", { value: "22.0.0" }); ${command()}`;
    expect(await outcome(start("20.19.0", program))).toMatchObject({ code: 69, stdout: "" });
  });

  it("quotes npm's error when the registry cannot be reached", async () => {
    (await registryWith([])).close();
    const { code, lines } = await outcome(start("20.19.0", command()));
    expect(code).toBe(69);
    expect(lines[0]).toContain(cache);
    expect(lines.at(-1)).toMatch(/npm failed \(ECONNREFUSED: .*127\.0\.0\.1.*nodejs\.org/);
    expect(readdirSync(cache)).toEqual([]);
  });

  it("quotes npm's error when the registry lacks the version, and does not blame the network", async () => {
    await registryWith([nodePackage("echo v22", "22.0.0")]);
    const { lines } = await outcome(start("20.19.0", command()));
    expect(lines.at(-1)).toContain(`ETARGET: No matching version found for ${pinned.name}@${pinned.version}`);
  });

  it("refuses to run a download that is not the pinned one, even if the registry vouches for it", async () => {
    const trace = join(folder, "ran");
    const scripts = { postinstall: `touch "${trace}"` };
    const manifest = JSON.stringify({ name: pinned.name, version: pinned.version, scripts });
    await registryWith([{ ...nodePackage(scripts.postinstall), "package.json": manifest }]);
    const { code, lines } = await outcome(start("20.19.0", command()));
    expect(code).toBe(69);
    expect(lines[1]).toContain("checksum");
    expect([existsSync(trace), readdirSync(cache)]).toEqual([false, []]);
  });

  it("lists the system requirements of Node 24 on an unsupported platform", async () => {
    const program = `Object.defineProperty(process, "arch", { value: "ia32" }); ${command()}`;
    const { code, lines } = await outcome(start("22.12.0", program));
    expect([code, ...lines]).toEqual([69, expect.stringMatching(/no download .* ia32.*64-bit.*macOS 13\.5/)]);
  });
});

describe("the download of the fallback Node", needsPosix, () => {
  const working = nodePackage("echo v24");

  /** A program that downloads this package as the pinned one, and prints the path of its binary. */
  function downloader(files = working): string {
    const sha256 = createHash("sha256").update(files["bin/node"]!).digest("hex");
    const wanted = JSON.stringify({ ...pinned, sha256 });
    return `import { fallbackNode } from "${runtime}fallback-node.js"; process.stdout.write(fallbackNode(${wanted}));`;
  }

  it("survives concurrent starts and the remains of an interrupted one, and happens once", async () => {
    await registryWith([working]);
    const program = downloader();
    writeFiles(cache, { "download-abandoned/package/bin/node": "half" });
    utimesSync(join(cache, "download-abandoned"), 0, 0);
    const both = await Promise.all([1, 2].map(async () => outcome(start("22.12.0", program))));
    const node = join(cache, `${pinned.name}-${pinned.version}/bin/node`);
    expect(both).toMatchObject([1, 2].map(() => ({ code: 0, stdout: node })));
    expect(readFileSync(node, "utf8")).toContain("echo v24");
    expect(readdirSync(cache)).toHaveLength(1);

    rmSync(join(folder, "npm"), { recursive: true });
    expect(await outcome(start("22.12.0", program))).toEqual({ code: 0, stdout: node, lines: [] });
    expect(existsSync(join(folder, "npm")), "npm ran again").toBe(false);
  });

  it("replaces a download whose binary has been deleted", async () => {
    await registryWith([working]);
    writeFiles(cache, { [`${pinned.name}-${pinned.version}/LICENSE`]: "MIT" });
    const { stdout } = await outcome(start("22.12.0", downloader()));
    expect(readFileSync(stdout, "utf8")).toContain("echo v24");
  });

  it("keeps no binary that this system cannot run", async () => {
    const broken = nodePackage("exit 127");
    await registryWith([broken]);
    const { code, lines } = await outcome(start("22.12.0", downloader(broken)));
    expect(code).not.toBe(0);
    expect(lines.join()).toContain("does not run");
    expect(readdirSync(cache)).toEqual([]);
  });

  it("uses the .npmrc of a project whose devEngines exclude npm, and keeps no copy of it", async () => {
    const users = await registryWith([]);
    await registryWith([working], ".npmrc");
    const devEngines = { packageManager: { name: "pnpm", onFail: "download" } };
    writeFiles(folder, { "package.json": JSON.stringify({ devEngines }) });
    expect(await outcome(start("22.12.0", downloader()))).toMatchObject({ code: 0 });
    expect(users.asked).toEqual([]);
    expect(readdirSync(cache, { recursive: true }).filter((path) => path.includes(".npmrc"))).toEqual([]);
  });

  it("refreshes npm's cached list of versions, even if the user prefers the cache", async () => {
    const registry = await registryWith([nodePackage("echo v22", "22.0.0")]);
    appendFileSync(join(folder, "npmrc"), "prefer-offline=true\n");
    expect((await outcome(start("22.12.0", downloader()))).lines.join()).toContain("ETARGET");
    await registry.publish(working);
    expect(await outcome(start("22.12.0", downloader()))).toMatchObject({ code: 0 });
  });
});

function nodePackage(script: string, version = pinned.version): Files {
  return {
    "package.json": JSON.stringify({ name: pinned.name, version }),
    "bin/node": `#!/bin/sh\n${script}\n`,
  };
}

/** Starts a registry, and names it in a configuration file of npm, by default the user's. */
async function registryWith(packages: readonly Files[], config = "npmrc"): Promise<Registry> {
  const registry = await serveRegistry(packages);
  onTestFinished(registry.close);
  writeFiles(folder, { [config]: `registry=${registry.address}\n` });
  return registry;
}
