import { readFile, writeFile, readdir, realpath, symlink } from "node:fs/promises";
import { join } from "node:path";
import { beforeAll, expect, it, onTestFinished, vi, assert, describe } from "vitest";
import { grade } from "../../../../src/grader/commands/grade/run.ts";
import { writePages, verdictFileFor } from "../../../../src/grader/commands/grade/deliver.ts";
import { render, readCourse, type Page } from "../../../../src/grader/index.ts";
import { withWholeRoster, readUserFile } from "../../../../src/grader/commands/grade/course.ts";
import { folderOfSuite, folderOfTest } from "../../../support/folders.ts";
import { unjudged, reportOf, writeFiles } from "../../fixtures.ts";
import { needsJunctions } from "../../../support/needs.ts";

const folder = folderOfSuite();
const grades = join(folder, "grades.json");
beforeAll(async () => {
  const report = reportOf(unjudged("Asha Rao_4711", "quorum"), unjudged("Asha Rao_4711", "acceptor"));
  await writeFile(grades, JSON.stringify(report));
});

it("grade --from with --exercise exports one exercise of an existing report", async () => {
  const out = join(folder, "quorum.csv");
  await grade([grades], { from: true, exercise: ["quorum"], format: "canvas", out });
  expect(await readFile(out, "utf8")).toMatch(/^Student,ID,Section,quorum\n/);
  const missing = { from: true, exercise: ["ballots"], format: "canvas", out } as const;
  await expect(grade([grades], missing)).rejects.toThrow('no exercise "ballots"; it has quorum, acceptor.');
});

it("grade scales points to the maximum in Moodle's worksheet and prints the scale", async () => {
  const said = vi.spyOn(process.stderr, "write").mockReturnValue(true);
  onTestFinished(() => said.mockRestore());
  const roster = join(folder, "worksheet.csv");
  await writeFile(roster, "Identifier,Full name,Grade,Maximum Grade\nParticipant 4711,Asha Rao,,100.00\n");
  const out = join(folder, "moodle.csv");
  await grade([grades], { from: true, format: "moodle", roster, out });
  expect(await readFile(out, "utf8")).toMatch(/^Participant 4711,Asha Rao,0\.00001,100,/m);
  expect(said.mock.calls.join("")).toContain("20 points correspond to 100.");
});

it("grade --format feedback writes a zip file with Moodle's file names", async () => {
  const out = join(folder, "feedback.zip");
  await grade([grades], { from: true, format: "feedback", out });
  const zip = await readFile(out);
  expect(zip.subarray(0, 2).toString()).toBe("PK");
  expect(zip.includes("Asha Rao_4711_assignsubmission_file_feedback.html")).toBe(true);
  await expect(grade([grades], { from: true, format: "feedback" })).rejects.toThrow(
    "Specify the file with --out",
  );
});

function pagesOf(students: readonly string[]): readonly Page[] {
  const rendered = render(reportOf(...students.map((student) => unjudged(student, "ballots"))), "html", {});
  assert(rendered.kind === "pages");
  return rendered.pages;
}

it("writePages deletes the page of a student who has left, and no other file", async () => {
  const folder = folderOfTest();
  await writeFile(join(folder, "notes.html"), "Mine.");
  await writePages(folder, pagesOf(["Asha", "Zoë Núñez"]));
  await writePages(folder, pagesOf(["Asha"]));
  expect((await readdir(folder)).toSorted()).toEqual(["Asha.html", "index.html", "notes.html"]);
  // An index that somebody else wrote says nothing of our pages.
  await writeFile(join(folder, "index.html"), `<th scope="row"><a href="notes.html">`);
  await writePages(folder, pagesOf(["Bela"]));
  expect(await readdir(folder)).toContain("notes.html");
});

it("withWholeRoster prints the full names of students who are not on the roster", () => {
  const said = vi.spyOn(process.stderr, "write").mockReturnValue(true);
  onTestFinished(() => said.mockRestore());
  withWholeRoster(reportOf(unjudged("Asha Rao", "ballots"), unjudged("Bela Sen", "ballots")), []);
  expect(said.mock.calls.join("")).toContain(": Asha Rao; Bela Sen.\n");
});

it("a course file may have CR line endings and non-breaking spaces", async () => {
  const file = join(folderOfTest(), "course.yaml");
  await writeFile(file, "points: { acceptor: 20 } # more\rgrace:\u00A015\u00A0minutes\r");
  const { points, grace } = await readUserFile(file, readCourse);
  expect([points.get("acceptor"), grace]).toEqual([20, { minutes: 15 }]);
});

const root = await realpath(folderOfSuite());
beforeAll(async () => {
  await writeFiles(root, { "class/Asha/ballots.ts": "" });
});

describe("the grader's verdict cache", () => {
  const cachePathFor = (out: string, paths: readonly string[]): string | null =>
    verdictFileFor(
      join(root, out),
      paths.map((path) => join(root, path)),
    );

  it.each([
    ["beside the class", "grades.json", ["class"]],
    ["in a folder that is not there yet", "out/2026/grades.json", ["class"]],
    ["beside the archive of a class", "grades.json", ["class.zip"]],
    ["beside a class whose name begins alike", "class-grades/grades.json", ["class"]],
  ])("is stored next to a report that is %s", (_, out, paths) => {
    expect(cachePathFor(out, paths)).toBe(join(root, `${out}.ledger.jsonl`));
  });

  it.each([
    ["in the folder of the class", "class/grades.json", ["class"]],
    ["in a student's folder", "class/Asha/grades.json", ["class"]],
    ["beside several archives, of which one may be named like it", "grades.json", ["a.zip", "b.zip"]],
    ["beside a file that is graded", "class/Asha/grades.json", ["class/Asha/ballots.ts"]],
  ])("is disabled if the report is %s", (_, out, paths) => {
    expect(cachePathFor(out, paths)).toBeNull();
  });

  it("is disabled if the report is in the class, by a link", needsJunctions, async () => {
    await symlink(join(root, "class"), join(root, "link"), "junction");
    expect(cachePathFor("link/grades.json", ["class"])).toBeNull();
  });
});

it("grade writes Gradescope's report and exits with 0 for an unreadable submission", async () => {
  const out = join(root, "results.json");
  const flags = { format: "gradescope", out, allowWeakIsolation: true } as const;
  expect(await grade([join(root, "class/Asha")], { ...flags, exercise: ["ballots"] })).toBe(0);
  expect(JSON.parse(await readFile(out, "utf8"))).toMatchObject({ score: 0 });
});

it("grade ignores a forged verdict cache in a student's checkout and leaves it unchanged", async () => {
  const checkout = join(root, "class/Asha");
  const forged = `["seed of the class",4711]\n`;
  const out = join(checkout, "result.json");
  await writeFile(`${out}.ledger.jsonl`, forged);
  await grade([checkout], { exercise: ["ballots"], format: "json", out, allowWeakIsolation: true });
  expect(JSON.parse(await readFile(out, "utf8"))).not.toMatchObject({ seed: 4711 });
  expect(await readFile(`${out}.ledger.jsonl`, "utf8")).toBe(forged);
});
