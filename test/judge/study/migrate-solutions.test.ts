import { execFileSync } from "node:child_process";
import { cp, mkdir, readdir, readFile, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { afterEach, beforeEach, expect, it, vi } from "vitest";
import { courseExercises } from "../../../src/judge/study/folders.ts";
import { learnersPath, migrateSolutions } from "../../../src/judge/study/migrate-solutions.ts";
import { folderOfTest } from "../../support/folders.ts";
import { needs, whyNoProgram } from "../../support/needs.ts";

/** A clone in which somebody has worked with the release that had them write into `exercises`. */
let clone: string;
beforeEach(async () => {
  clone = folderOfTest();
  await mkdir(join(clone, "exercises"));
  for (const name of ["ballots", "quorum"])
    await cp(join(courseExercises, name), join(clone, "exercises", name), { recursive: true });
  vi.stubEnv("PAXOSLAB_WORK", join(clone, "work"));
});
afterEach(() => vi.unstubAllEnvs());

const write = async (path: string, text: string): Promise<void> => writeFile(join(clone, path), text);
const read = async (path: string): Promise<string> => readFile(join(clone, path), "utf8");

/** What a start tells the learner. */
async function start(): Promise<string> {
  const write = vi.spyOn(process.stderr, "write").mockReturnValue(true);
  await migrateSolutions(join(clone, "work"), join(clone, "exercises"));
  const told = write.mock.calls.map(([text]) => String(text).trimEnd());
  write.mockRestore();
  return told.join("\n");
}

function git(...args: readonly string[]): string {
  const author = ["-c", "user.name=Asha", "-c", "user.email=asha@example.org"];
  return execFileSync("git", [...author, ...args], { cwd: clone, encoding: "utf8" });
}

it("migrateSolutions copies a solution, an edited test and attempts to the work folder", async () => {
  const test = `${await read("exercises/ballots/ballots.test.ts")}\nit("is mine", () => {});\n`;
  await write("exercises/ballots/ballots.ts", "// solved\n");
  await write("exercises/ballots/ballots.test.ts", test);
  await write("exercises/ballots/ballots.attempt-1.ts", "// earlier\n");
  const told = await start();
  for (const name of ["ballots.ts", "ballots.test.ts", "ballots.attempt-1.ts"])
    expect(told).toContain(join(clone, "work/exercises/ballots", name));
  expect(await read("work/exercises/ballots/ballots.ts")).toBe("// solved\n");
  expect(await read("work/exercises/ballots/ballots.attempt-1.ts")).toBe("// earlier\n");
  const copy = await read("work/exercises/ballots/ballots.test.ts");
  expect(copy).toContain('from "./ballots.ts"');
  expect(copy).toContain('it("is mine"');
  expect(await read("exercises/ballots/ballots.ts")).toBe("// solved\n");
  expect(await readdir(join(clone, "work/exercises"))).not.toContain("quorum");
});

it("migrateSolutions prints and creates nothing if no exercise was edited", async () => {
  expect(await start()).toBe("");
  expect(await readdir(clone)).toEqual(["exercises"]);
});

it("migrateSolutions is idempotent and never overwrites newer work", async () => {
  await write("exercises/ballots/ballots.ts", "// solved\n");
  await start();
  await write("work/exercises/ballots/ballots.ts", "// better\n");
  expect(await start()).toBe("");
  // Their editor has the old file open.
  await write("exercises/ballots/ballots.ts", "// solved, and changed\n");
  expect(await start()).toContain("ballots.attempt-1.ts");
  expect(await read("work/exercises/ballots/ballots.ts")).toBe("// better\n");
  expect(await read("work/exercises/ballots/ballots.attempt-1.ts")).toBe("// solved, and changed\n");
});

it("migrateSolutions copies later edits of the old file to the work folder", async () => {
  await write("exercises/ballots/ballots.ts", "// half\n");
  await start();
  await write("exercises/ballots/ballots.ts", "// whole\n");
  await start();
  expect(await read("work/exercises/ballots/ballots.ts")).toBe("// whole\n");
});

it(
  "migrateSolutions suggests git checkout until the stubs are restored",
  needs(whyNoProgram("git")),
  async () => {
    git("init", "--quiet");
    git("add", "exercises");
    git("commit", "--quiet", "--message", "The course");
    await write("exercises/ballots/ballots.ts", "// solved\n");
    const [, command = ""] = /: git (checkout .*)$/.exec(await start()) ?? [];
    expect(await start()).toContain(command);
    git(...command.replaceAll('"', "").split(" "));
    expect(git("status", "--porcelain", "exercises")).toBe("");
    expect(await start()).toBe("");
    expect(await read("work/exercises/ballots/ballots.ts")).toBe("// solved\n");
  },
);

it("learnersPath maps a path in the course's exercises to the work folder", async () => {
  expect(await learnersPath(join(courseExercises, "ballots"))).toBe(join(clone, "work/exercises/ballots"));
  expect(await learnersPath("exercises")).toBe(join(clone, "work/exercises"));
  expect(await learnersPath(join(clone, "mine/ballots.ts"))).toBe(join(clone, "mine/ballots.ts"));
});

it("migrateSolutions rewrites a damaged migration record, with a warning", async () => {
  await write("exercises/quorum/quorum.ts", "// mine\n");
  await start();
  const note = await read("work/exercises/.taken-along.json");
  await write("work/exercises/.taken-along.json", note.slice(0, 5));
  expect(await start()).toContain(".taken-along.json is damaged and will be rewritten");
  expect(await read("work/exercises/.taken-along.json")).toBe(note);
  expect(await read("work/exercises/quorum/quorum.ts")).toBe("// mine\n");
});
