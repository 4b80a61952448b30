import { execFileSync, spawnSync } from "node:child_process";
import { cpSync, mkdirSync, symlinkSync, writeFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { beforeAll, describe, expect, it } from "vitest";
import { root } from "../../../../dev/places.ts";
import manifest from "../../../../package.json" with { type: "json" };
import { npmCommand } from "../../../../src/platform/runtime/npm.ts";
import { packPackage } from "../../../../src/grader/commands/grade/pack.ts";
import { folderOfSuite, writeFiles } from "../../../support/folders.ts";

const folder = folderOfSuite();
beforeAll(async () => writeFileSync(join(folder, "paxoslab.tgz"), await packPackage(root)));

const tar = (...args: readonly string[]): string =>
  execFileSync("tar", args, { cwd: folder, encoding: "utf8" });

/** Unpacks the package into a project, and returns a function that runs its command there without npm in the path. */
function install(
  project: string,
  { withOptional, archive = "paxoslab.tgz" }: { readonly withOptional: boolean; readonly archive?: string },
) {
  const modules = join(folder, project, "node_modules");
  mkdirSync(join(modules, "paxoslab"), { recursive: true });
  writeFiles(join(folder, project), { "program.ts": "console.log(String(6 * 7));" });
  tar("-xzf", archive, "--strip-components=1", "-C", `${project}/node_modules/paxoslab`);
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

it("the tarball of packPackage has the same files as that of npm pack", () => {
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

  it("packs a grader for grade --init that has no hidden solutions, and grades without them", () => {
    const project = join(folder, "complete");
    cpSync(join(root, "docs/example-course/tickets"), join(project, "tickets"), { recursive: true });
    cpSync(join(project, "tickets/solution.ts"), join(project, "asha/tickets.ts"));
    cpSync(join(root, "solutions/ballots/ballots.ts"), join(project, "asha/ballots.ts"));
    writeFiles(project, { "course.yaml": "exercises: [tickets]\nhideSolutions: all\n" });
    const packed = paxoslab("grade", "--init", "actions", ".", "--course", "course.yaml");
    expect(packed.status, packed.stderr).toBe(0);
    const bundle = join(project, ".github/paxoslab");
    const archive = "complete/.github/paxoslab/paxoslab.tgz";
    expect(tar("-tzf", archive)).not.toMatch(/^package\/(?:solutions|notebooks|docs)\/|\.(?:d\.ts|map)$/m);

    const grader = install("runner", { withOptional: true, archive });
    const flags = ["--course", join(bundle, "course/course.yaml"), "--allow-weak-isolation"];
    const graded = grader("grade", join(project, "asha"), ...flags, "--format", "csv");
    expect(graded.stdout.match(/^asha,\w+(?=,\d+,\d+,true,)/gm), graded.stderr).toEqual([
      "asha,ballots",
      "asha,tickets",
    ]);
  });
});

describe("an installation without optional dependencies", () => {
  let paxoslab: ReturnType<typeof install>;
  beforeAll(() => {
    paxoslab = install("incomplete", { withOptional: false });
  });

  it.each(["check ballots", "run program.ts", "kernel install --prefix ."])(
    "%s fails with one line that suggests --include=optional",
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
