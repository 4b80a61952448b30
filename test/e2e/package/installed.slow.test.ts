import { execFileSync, spawnSync } from "node:child_process";
import { cpSync, mkdirSync, readFileSync, symlinkSync, writeFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { beforeAll, describe, expect, it } from "vitest";
import { root } from "../../../dev/places.ts";
import manifest from "../../../package.json" with { type: "json" };
import { npmCommand } from "../../../src/notebook/runtime/npm.js";
import { packPackage } from "../../../src/programs/cli/grade/pack.ts";
import { folderOfSuite, writeFiles } from "../../folders.ts";

const folder = folderOfSuite();
let tarball: Uint8Array;
beforeAll(async () => {
  tarball = await packPackage(root);
  writeFileSync(join(folder, "paxoslab.tgz"), tarball);
});

const tar = (...args: readonly string[]): string =>
  execFileSync("tar", args, { cwd: folder, encoding: "utf8" });

/** Unpacks the package into a project, and returns a function that runs its command there without npm in the path. */
function install(project: string, { withOptional }: { readonly withOptional: boolean }) {
  const modules = join(folder, project, "node_modules");
  mkdirSync(join(modules, "paxoslab"), { recursive: true });
  writeFiles(join(folder, project), { "program.ts": "console.log(String(6 * 7));" });
  tar("-xzf", "paxoslab.tgz", "--strip-components=1", "-C", `${project}/node_modules/paxoslab`);
  for (const name of [...Object.keys(manifest.dependencies), ...(withOptional ? ["@esbuild"] : [])]) {
    const [from, to] = [join(root, "node_modules", name), join(modules, name)];
    mkdirSync(dirname(to), { recursive: true });
    // Through a link, a package would find its native part in this repository.
    if (!withOptional && name.startsWith("oxc-")) cpSync(from, to, { recursive: true });
    else symlinkSync(from, to, "junction");
  }
  return (...args: readonly string[]) =>
    spawnSync(process.execPath, [join(modules, "paxoslab", manifest.bin.paxoslab), ...args], {
      cwd: join(folder, project),
      encoding: "utf8",
      env: { ...process.env, PATH: "" },
    });
}

it("the tarball for autograders has the same files as that of npm pack", () => {
  const [npm, ...args] = npmCommand();
  const flags = ["--dry-run", "--json", "--ignore-scripts", "--foreground-scripts=false"];
  const output = execFileSync(npm, [...args, "pack", ...flags], {
    cwd: root,
    encoding: "utf8",
    stdio: "pipe",
  });
  const { files } = Object.values(JSON.parse(output) as object)[0] as { files: { path: string }[] };
  const ours = tar("-tzf", "paxoslab.tgz").trim().split(/\r?\n/);
  expect(ours.sort()).toEqual(files.map(({ path }) => `package/${path}`).sort());
});

describe("a complete installation", () => {
  let paxoslab: ReturnType<typeof install>;
  beforeAll(() => {
    paxoslab = install("complete", { withOptional: true });
  });

  it("runs a program, although its dependencies are links as under pnpm", () => {
    expect(paxoslab("run", "program.ts")).toMatchObject({ status: 0, stdout: "42\n" });
  });

  it("packs itself for grade --init, although it has no sources to build from", () => {
    const { status, stderr } = paxoslab("grade", "--init", "actions", ".");
    expect(status, stderr).toBe(0);
    expect(readFileSync(join(folder, "complete/.github/paxoslab/paxoslab.tgz")).equals(tarball)).toBe(true);
  });
});

describe("without its optional packages", () => {
  let paxoslab: ReturnType<typeof install>;
  beforeAll(() => {
    paxoslab = install("incomplete", { withOptional: false });
  });

  it.each(["check ballots", "run program.ts", "kernel install --prefix ."])(
    "%s names the remedy in one line",
    (command) => {
      const { status, stderr } = paxoslab(...command.split(" "));
      expect(stderr).toMatch(/^paxoslab: .*--include=optional.*\n$/);
      expect(status).toBe(69);
    },
  );

  it("a command that needs none of them still works", () => {
    expect(paxoslab("--version")).toMatchObject({
      status: 0,
      stdout: expect.stringContaining(manifest.version),
    });
  });
});
