import { mkdir, readFile, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { beforeAll, describe, expect, it } from "vitest";
import { parseSeed } from "../../../src/grader/commands/grade.ts";
import { parseShard } from "../../../src/platform/command/index.ts";
import type { GradeFlags } from "../../../src/grader/commands/grade/deliver.ts";
import { grade } from "../../../src/grader/commands/grade/run.ts";
import { init } from "../../../src/grader/commands/grade/init.ts";
import { folderOfSuite } from "../../support/folders.ts";
import { writeFiles } from "../fixtures.ts";
import { needsLinux } from "../../support/needs.ts";

const root = folderOfSuite();
beforeAll(async () => {
  await mkdir(join(root, "empty"));
  await writeFiles(root, { "Asha/ballots.ts": "", "poem.json": "Roses are red", "list.json": "[]" });
});

const runGrade = (paths: readonly string[], flags: Partial<GradeFlags>): Promise<number> =>
  grade(
    paths.map((path) => join(root, path)),
    { format: "markdown", allowWeakIsolation: true, ...flags },
  );

describe("paxoslab grade: input validation", () => {
  it.each<[string, readonly string[], Partial<GradeFlags>, number, RegExp]>([
    ["a path that is not there", ["nowhere"], {}, 3, /^File or folder not found: .*nowhere$/],
    [
      "an empty folder",
      ["empty"],
      {},
      3,
      /^No submissions found in .*empty\. Expected a folder, zip file, tar file or notebook/,
    ],
    [
      "an unknown exercise",
      ["."],
      { exercise: ["knitting"] },
      2,
      /Unknown exercise "knitting"\. The exercises are ballots/,
    ],
    ["a shard without a seed", ["."], { shard: { index: 0, count: 2 } }, 2, /same seed.*--seed/],
    [
      "a course for a shard",
      ["."],
      { course: "x", shard: { index: 0, count: 2 }, seed: 7 },
      2,
      /--course when you merge the shards with --from/,
    ],
    ["a course that is not there", ["."], { course: "nowhere.yaml" }, 3, /^File not found: nowhere\.yaml$/],
    ["--format html without --out", ["."], { format: "html" }, 2, /Specify the folder with --out/],
    [
      "two submissions for a single-submission format",
      ["Asha", "."],
      { format: "gradescope" },
      2,
      /one submission, but 2 were given/,
    ],
    ["Exercism without an exercise", ["."], { format: "exercism" }, 2, /Specify it with --exercise/],
    ["Classroom 50 without its runner", ["."], { format: "classroom50" }, 2, /variable CLASSROOM/],
    ["a report that is not there", ["nowhere.json"], { from: true }, 3, /^File not found: .*nowhere\.json$/],
    ["a folder for a report", ["empty"], { from: true }, 3, /empty cannot be read: it is a folder\.$/],
    ["a report that is not JSON", ["poem.json"], { from: true }, 3, /poem\.json is not JSON/],
    ["a report that is a JSON array", ["list.json"], { from: true }, 3, /list\.json is not a report from/],
  ])("rejects %s", async (_, paths, flags, exitCode, message) => {
    await expect(runGrade(paths, flags)).rejects.toMatchObject({
      exitCode,
      message: expect.stringMatching(message),
    });
  });

  it("accepts a report that PowerShell saved in UTF-16", async () => {
    const report = { version: 1, seed: 7, exercises: [], grades: [] };
    await writeFile(join(root, "powershell.json"), `\uFEFF${JSON.stringify(report)}`, "utf16le");
    const out = join(root, "again.json");
    expect(await runGrade(["powershell.json"], { from: true, format: "json", out })).toBe(0);
    expect(JSON.parse(await readFile(out, "utf8"))).toEqual(report);
  });

  it("rejects an --out that is a folder where a file is needed, and vice versa", async () => {
    await expect(runGrade(["Asha"], { out: join(root, "empty") })).rejects.toMatchObject({
      exitCode: 3,
      message: expect.stringMatching(/empty is a folder, but --out needs a file/),
    });
    await expect(runGrade(["Asha"], { format: "html", out: join(root, "poem.json") })).rejects.toMatchObject({
      message: expect.stringMatching(/is a file, but --out needs a folder/),
    });
  });

  it("rejects a course file that adjusts the points of an unknown student", async () => {
    const course = join(root, "course.yaml");
    await writeFile(course, "adjust: [{ student: Ahsa, exercise: ballots, points: 1, because: oral exam }]");
    await expect(runGrade(["Asha", "poem.json"], { course })).rejects.toMatchObject({
      exitCode: 3,
      message: expect.stringMatching(
        /Unknown student "Ahsa" \(adjust\); did you mean "Asha"\? If the student has left the course, remove the entry\.$/,
      ),
    });
  });

  it.each(["3/2", "2/2", "1", "-1/2", "a/b", "1/0"])("rejects --shard %s", (text) => {
    expect(() => parseShard(text)).toThrow(/0\/\d/);
  });

  it("init rejects two output folders or an unknown exercise", async () => {
    const flags: GradeFlags = { format: "markdown" };
    await expect(init("actions", [root, root], flags)).rejects.toMatchObject({ exitCode: 2 });
    await expect(init("gradescope", [root], { ...flags, exercise: ["knitting"] })).rejects.toThrow(
      /Unknown exercise "knitting"/,
    );
  });

  it("init reports an output folder that cannot be created", needsLinux, async () => {
    await expect(init("actions", ["/proc/paxoslab"], { format: "markdown" })).rejects.toMatchObject({
      exitCode: 3,
      message: "/proc/paxoslab cannot be written: a folder cannot be created there.",
    });
  });
});

describe("parseSeed", () => {
  it("parses an integer, and derives a deterministic seed from a phrase", () => {
    expect(parseSeed("-7")).toBe(-7);
    expect(parseSeed("monsoon over Mumbai")).toBe(parseSeed("monsoon over Mumbai"));
    expect(parseSeed("monsoon over Mumbai")).not.toBe(parseSeed("monsoon over Pune"));
  });

  it.each(["", "7.5", "1e3", "12345678901234567890"])("rejects %j as a mistyped number", (text) => {
    expect(() => parseSeed(text)).toThrow("Expected a whole number");
  });
});
