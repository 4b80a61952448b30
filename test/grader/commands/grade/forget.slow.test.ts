import { cpSync, readdirSync, readFileSync, symlinkSync } from "node:fs";
import { join, relative } from "node:path";
import { beforeEach, expect, it } from "vitest";
import { root } from "../../../../dev/places.ts";
import { writeReport } from "../../../../src/grader/commands/grade/deliver.ts";
import { forget } from "../../../../src/grader/commands/grade/forget.ts";
import { gradeHomework, writeTotal } from "../../../../src/grader/commands/grade/semester.ts";
import { RoomStore, databasePath } from "../../../../src/workshop/store.ts";
import { folderOfTest } from "../../../support/folders.ts";
import { reportOf, unjudged, writeFiles, zip } from "../../fixtures.ts";
import { captureTerminal } from "./terminal.ts";

const homework = "homework: { hw1: { exercises: [ballots], deadline: 2026-10-11 } }\n";

let [folder, terminal] = ["", (): string => ""];
beforeEach(() => {
  [folder, terminal] = [folderOfTest(), captureTerminal()];
});

const read = (path: string): string => readFileSync(join(folder, path), "utf8");

const files = (): readonly string[] =>
  readdirSync(folder, { recursive: true, withFileTypes: true })
    .filter((entry) => entry.isFile())
    .map((entry) => relative(folder, join(entry.parentPath, entry.name)).replaceAll("\\", "/"))
    .sort();

/** The lines about remaining names, with paths relative to the folder. */
const reported = (): readonly string[] =>
  [...terminal().matchAll(/^ {2}(.*\): .*)$/gm)]
    .map(([, line]) => line!.slice(folder.length + 1).replaceAll("\\", "/"))
    .sort();

it("forget deletes a semester's files and reports the copies that the instructor saved", async () => {
  await writeFiles(folder, {
    "course.yaml": homework,
    "class.csv": "Name\nAsha Rao\nBela Sen\n",
    "submissions/hw1/Asha Rao_1_assignsubmission_file/ballots.ts": "}",
    "submissions/hw1/senbela_2_3_ballots.ts": "}",
    "grades/hw1/my-notes.txt": "Talk to Bela Sen.",
  });
  await gradeHomework("hw1", { folder, allowWeakIsolation: true });
  await writeTotal({ folder });
  cpSync(join(folder, "grades/hw1/pages/Asha-Rao.html"), join(folder, "keep/Asha-Rao.html"));
  cpSync(join(folder, "grades/hw1/grades.json"), join(folder, "keep/grades.json"));

  await forget(folder, true);
  const kept = ["grades/hw1/my-notes.txt", "keep/Asha-Rao.html", "keep/grades.json"];
  expect(files()).toEqual(["course.yaml", ...kept]);
  expect(reported().map((line) => line.split(" ")[0])).toEqual(kept);
  expect(readdirSync(join(folder, "grades"), { recursive: true })).toHaveLength(2);
});

it("outside a semester, forget deletes paxoslab's reports and rooms, but only with --yes", async () => {
  const report = reportOf(unjudged("Asha Rao_4711", "quorum"));
  const ours = ["json", "csv", "excel", "junit", "markdown", "html"] as const;
  const ofPlatforms = ["canvas", "feedback", "moodle"] as const;
  for (const format of [...ours, ...ofPlatforms])
    await writeReport(report, { format, out: join(folder, format) });
  // The stored report has been reformatted, so it gets the grader's indentation back.
  const released: unknown = JSON.parse(readFileSync(join(root, "test/released/stored/report.json"), "utf8"));
  await writeFiles(folder, { "released.json": JSON.stringify(released, null, 1) });
  new RoomStore(databasePath(folder)).close();
  const before = files();

  await forget(folder, false);
  expect(files()).toEqual(before);
  expect(reported()).toEqual([
    expect.stringMatching(/^canvas /),
    expect.stringMatching(/^feedback /),
    expect.stringMatching(/^moodle /),
  ]);
  await forget(folder, true);
  expect(files()).toEqual(ofPlatforms);
});

it("forget keeps other programs' files that resemble paxoslab's", async () => {
  const foreign = {
    "canvas.csv": 'Student,ID,Section,Essay (123)\nPoints Possible,,,10\n"Doe, Jan",77,Ethics,9\n',
    "class.csv": "Name\nJan Doe\n",
    "course.yaml": "homework: { essay: { due: Monday } }\nextensions: [tables]\n",
    "grades/essay/grades.json": "{}",
    "index.html": "<title>Grades</title>",
    "notes.md": "# Grades\n\nEthics, 12 students\n",
    "own.csv": "student,exercise,points,of,passed,remark\n",
    "room.sqlite": "SQLite format 3",
    "submissions/essay/Jan Doe.txt": "An essay.",
  };
  await forget(await writeFiles(folder, foreign), true);
  expect(Object.fromEntries(files().map((path) => [path, read(path)]))).toEqual(foreign);
});

it("forget removes students from the course file and from its copy in a 0.2.0 bundle", async () => {
  const course = `# Rules\n${homework}grace: 1 h # since Asha asked
adjust:
  # Bela's exam
  - { student: Bela Sen, exercise: ballots, points: +1, because: exam }
owners: [{ submission: chenwei_5005, student: nobody }]
`;
  const copy = "repo/.github/paxoslab/course/course.yaml";
  await writeFiles(folder, { "course.yaml": course, [copy]: course, "class.csv": "Name\nAsha Rao\n" });
  await forget(folder, true);
  expect(read("course.yaml")).toMatch(/^# Rules\nhomework: .*hw1.*\ngrace: .*\n$/);
  expect(read(copy)).toMatch(/^homework:[^#]*grace: 1 h\n$/);
  expect(reported()).toEqual(["course.yaml (line 3): Asha"]);
});

it("forget finds names in other spellings, encodings and archives, and lists unsearched files", async () => {
  await writeFiles(folder, {
    "course.yaml": homework,
    "class.csv": "Name,Email\nZoë O'Neil,zo@uni.example\n王 小明,wx@uni.example\nAl Lee,al@uni.example\n",
    ".hidden/mail.txt": "Hello,\nwrite to ZO@uni.example.",
    "autograder.zip": await zip({ "course/course.yaml": "student: O'Neil, Zoe" }),
    "excel.txt": Buffer.from("\uFEFFZoë\tO'Neil", "utf16le"),
    "oneilzoe_1_2_essay.pdf": "%PDF-1.7",
    "page.html": "<p>Zoë O&#39;Neil</p>",
    "remark.txt": "请联系王小明同学",
    "unrelated.txt": "A final leek, and Zoë.",
  });
  symlinkSync(folderOfTest(), join(folder, "elsewhere"), "junction");
  await forget(folder, true);
  expect(reported()).toEqual([
    ".hidden/mail.txt (line 2): zo@uni.example",
    "autograder.zip → course/course.yaml (line 1): Zoë O'Neil",
    "excel.txt (line 1): Zoë O'Neil",
    "oneilzoe_1_2_essay.pdf (its name): Zoë O'Neil",
    "page.html (line 1): Zoë O'Neil",
    "remark.txt (line 1): 王 小明",
  ]);
  expect(terminal()).toMatch(/Not searched:\n.*elsewhere \(a link\)\n.*essay\.pdf \(not a text file\)\n/);
});

it("forget reports a folder that does not exist", async () => {
  await expect(forget("nowhere", false)).rejects.toMatchObject({
    message: "Folder not found: nowhere",
    exitCode: 3,
  });
});
