// Without options, the grader turns no accident into a grade, and neither leaks nor deletes.
import { execFileSync, spawnSync } from "node:child_process";
import { appendFileSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { describe, expect, it } from "vitest";
import type { ClassReport } from "../../../src/grader/index.ts";
import { folderOfTest } from "../../support/folders.ts";
import { needs } from "../../support/needs.ts";
import { program } from "../../support/program.ts";
import { whyNoBubblewrap } from "../bubblewrap.ts";
import { writeFiles, type Files } from "../fixtures.ts";
import { fromCourse } from "./class.ts";

const textOf = (path: string) => readFileSync(fromCourse(path), "utf8");
const [quorum, ballots] = [textOf("solutions/quorum/quorum.ts"), textOf("solutions/ballots/ballots.ts")];
const stub = textOf("exercises/quorum/quorum.ts");

async function inFolder(files: Files) {
  const folder = await writeFiles(folderOfTest(), files);
  const paxoslab = (command: string) =>
    spawnSync(process.execPath, [program, ...command.split(" ")], { cwd: folder, encoding: "utf8" });
  return { folder, paxoslab };
}

const semesterWith = async (text: string) =>
  inFolder({
    "course.yaml": "homework:\n  hw1: { exercises: [quorum] }\nadjust:\n",
    "class.csv": "Name,Email\nAnn One,ann@uni.example\n",
    "submissions/hw1/Ann One - quorum.ts": text,
  });

describe("by default", needs(whyNoBubblewrap()), () => {
  it("one student's extra file does not raise the others' maximum", async () => {
    const { paxoslab } = await inFolder({
      "in/Ann/quorum.ts": quorum,
      "in/Cy/quorum.ts": quorum,
      "in/Cy/ballots.ts": ballots,
    });
    const { stdout, stderr } = paxoslab("grade in --format json");
    expect((JSON.parse(stdout) as ClassReport).exercises).toEqual(["quorum"]);
    expect(stderr).toContain("ballots was submitted but not graded.");
  });

  it("a missing import is flagged, even if it fails only one check", async () => {
    const text = ballots.replace(/function parseBallot.*\n/, "$& sameBallot(null, null);\n");
    const { status, stderr } = (await inFolder({ "in/Ann/ballots.ts": text })).paxoslab("grade in");
    expect([status, stderr]).toEqual([
      5,
      expect.stringMatching(/missing import[^]*In 1 of 8 checks: .*sameBallot is not defined/),
    ]);
  });

  it("a folder's number, which may be a group's, is not uploaded to Moodle without a roster", async () => {
    const { paxoslab } = await inFolder({
      "in/Team Red_12_assignsubmission_file/quorum.ts": quorum,
      "class.csv": "Name\nAnn One\n",
    });
    expect(paxoslab("grade in --format moodle")).toMatchObject({ status: 2, stdout: "" });
    paxoslab("grade in --format json --out old.json");
    expect(paxoslab("grade --from old.json --format moodle")).toMatchObject({ status: 2, stdout: "" });
    expect(paxoslab("grade in --format moodle --roster class.csv").stdout).not.toContain("Participant 12");
  });

  it.each([
    ["points: 0", "No check ran"],
    ["set: 5", "have changed since you reviewed them"],
  ])("a review with %s holds only for the file that was reviewed", async (amount, flag) => {
    const { folder, paxoslab } = await semesterWith(stub);
    const [line] = /- \{ student.*\}/.exec(paxoslab("semester grade hw1").stderr)!;
    appendFileSync(join(folder, "course.yaml"), `  ${line.replace("points: 0", amount)}\n`);
    expect(paxoslab("semester grade hw1").status).toBe(0);
    writeFileSync(join(folder, "submissions/hw1/Ann One - quorum.ts"), `${quorum}}`);
    const { status, stderr } = paxoslab("semester grade hw1");
    expect([status, stderr]).toEqual([5, expect.stringContaining(flag)]);
    expect(readFileSync(join(folder, "grades/total.csv"), "utf8")).toContain(",0,0,14,0");
  });

  it("--again judges a submission whose verdict is stored", async () => {
    const { folder, paxoslab } = await semesterWith(quorum);
    const verdictsAfter = (command: string) => {
      expect(paxoslab(command).status).toBe(0);
      return readFileSync(join(folder, "grades/hw1/verdicts.jsonl"), "utf8").match(/"verdict"/g)!.length;
    };
    expect(["", "", " --again ann"].map((flags) => verdictsAfter(`semester grade hw1${flags}`))).toEqual([
      1, 1, 2,
    ]);
    expect(paxoslab("semester grade hw1 --again bela").stderr).toContain("There are: Ann One");
  });

  it("a course file with the former keys opens, and is told what has changed", async () => {
    const { paxoslab } = await inFolder({
      "in/Ann/quorum.ts": quorum,
      "course.yaml": "scoring: own-work\nunsafe: 25%\n",
    });
    const { status, stderr } = paxoslab("grade in --course course.yaml");
    expect([status, stderr]).toEqual([
      0,
      expect.stringMatching(/"scoring" in course.yaml has no effect[^]*"unsafe" in course.yaml applies only/),
    ]);
  });

  it("semester init keeps the students' data out of Git, and keeps what was ignored before", async () => {
    const { folder, paxoslab } = await inFolder({ ".gitignore": "notes.txt", "notes.txt": "" });
    paxoslab("semester init 2026-10-05");
    await writeFiles(folder, {
      "class.csv": "Name\nAnn\n",
      "submissions/hw1/Ann.ts": "",
      "grades/total.csv": "",
    });
    execFileSync("git", ["init", "--quiet"], { cwd: folder });
    expect(execFileSync("git", ["add", "--dry-run", "."], { cwd: folder, encoding: "utf8" })).toBe(
      "add '.gitignore'\n",
    );
  });
});
