/** The commands list what they have had to guess, and following their advice settles it. Verdicts are prepared. */
import { readFile } from "node:fs/promises";
import { join } from "node:path";
import { beforeEach, describe, expect, it, onTestFinished, vi } from "vitest";
import type { GradeFlags } from "../../../../src/grader/commands/grade/deliver.ts";
import { grade } from "../../../../src/grader/commands/grade/run.ts";
import { writeTotal } from "../../../../src/grader/commands/grade/semester.ts";
import { folderOfTest } from "../../../support/folders.ts";
import { writeFiles, type Files } from "../../fixtures.ts";
import { judgePrepared, programWith } from "../../semester/prepared.ts";

const rules = `homework: { hw1: { exercises: [ballots], deadline: 2026-10-11 23:59 } }
points: { ballots: 10 }
late: { perDay: 10%, most: 3 }
`;
const roster = "Name,Email,ID\nAsha Rao,asha@uni.example,5001\nWei Chen,wei@uni.example,5006\n";
const worksheet = (...rows: readonly string[]): string =>
  `Identifier,Full name,Email address,Last modified (submission),Group\n${rows.map((row) => `Participant ${row}\n`).join("")}`;

let [folder, said] = ["", ""];
beforeEach(() => {
  [folder, said] = [folderOfTest(), ""];
  const spy = vi.spyOn(process.stderr, "write").mockImplementation((text) => {
    said += String(text).replaceAll(join(folder, "/"), "").replaceAll("\\", "/");
    return true;
  });
  onTestFinished(() => spy.mockRestore());
});

const put = (files: Files): Promise<string> => writeFiles(folder, files);
const read = (path: string): Promise<string> => readFile(join(folder, path), "utf8");
const handIn = (files: Files): Promise<string> => writeFiles(join(folder, "submissions/hw1"), files);

async function judged(files: Files, course = rules): Promise<void> {
  const report = await judgePrepared(await handIn(files), ["ballots"]);
  await put({ "course.yaml": course, "class.csv": roster, "grades/hw1/judged.json": JSON.stringify(report) });
}

/** The exit code of `semester total`, and the points of Asha and Wei. */
async function total(): Promise<readonly number[]> {
  said = "";
  const code = await writeTotal({ folder });
  const rows = (await read("grades/total.csv")).trim().split("\n").slice(1);
  return [code, ...rows.map((row) => Number(row.split(",")[3]))];
}

const listed = (): string => said.slice(said.indexOf("these items need your review:"));

describe("paxoslab semester", () => {
  it("counts the submission that is best after the late rule", async () => {
    await judged({
      "Asha Rao_11_assignsubmission_file/ballots.ts": programWith(9),
      "worksheet.csv": worksheet("11,Asha Rao,asha@uni.example,2026-10-11 10:00"),
      "Asha Rao 2026-10-25 ballots.ts": programWith(10),
      "Wei Chen 2026-10-10 ballots.ts": programWith(5),
      "Wei Chen 2026-10-12 ballots.ts": programWith(8),
      "Wei Chen 2026-10-25 ballots.ts": programWith(10),
    });
    expect(await total()).toEqual([0, 9, 7]);
    expect(await read("grades/hw1/pages/Wei-Chen.html")).toContain("the best of 3 submissions");
  });

  it("does not credit a submission to a namesake with a different ID", async () => {
    await judged({
      "raoasha_5001_1_ballots.ts": programWith(9),
      "chenwei_5005_2_ballots.ts": programWith(10),
    });
    expect(await total()).toEqual([5, 9, 0]);
    expect(listed()).toMatchInlineSnapshot(`
      "these items need your review:
        hw1: The owners of these submissions are uncertain. Correct class.csv, or add these lines under "owners:" in course.yaml and replace WHO with a name, an email address, a list of them, or "nobody":
          - { submission: "chenwei_5005", student: WHO } # In the roster, Wei Chen has the ID 5006, not 5005. For now it counts for nobody.
          # Without a submission: Wei Chen.
      "
    `);
    expect(await read("grades/hw1/canvas.csv")).not.toContain("Chen");
    const entry = /- \{ submission.*/.exec(said)![0];
    await put({ "course.yaml": `${rules}owners:\n  ${entry.replace("WHO", "Wei Chen")}\n` });
    expect(await total()).toEqual([0, 9, 10]);
    await put({ "course.yaml": `${rules}owners:\n  ${entry.replace("WHO", "nobody")}\n` });
    expect(await total()).toEqual([5, 9, 0]);
    expect(listed()).toMatch(/remove it by hand on the platform:\n +Wei Chen\n$/);
    expect(await total()).toEqual([0, 9, 0]);
  });

  it("asks for the time of a submission that Canvas marks as late", async () => {
    await judged({
      "raoasha_5001_1_ballots.ts": programWith(9),
      "chenwei_LATE_5006_2_ballots.ts": programWith(10),
    });
    expect(await total()).toEqual([5, 9, 9]);
    expect(listed()).toMatchInlineSnapshot(`
      "these items need your review:
        hw1: Canvas marks these students as late without saying how late, so one day is assumed, or none with an extension. Give their times in submissions/hw1/times.csv:
          Name,Handed in
          Wei Chen,YYYY-MM-DD HH:MM
      "
    `);
    await handIn({
      "times.csv": said.slice(said.indexOf("Name,")).replace("YYYY-MM-DD HH:MM", "2026-10-31 10:00"),
    });
    expect(await total()).toEqual([0, 9, 0]);
  });

  it("flags a submission time without a file, and a file that has not been judged", async () => {
    await judged({
      "Asha Rao_11_assignsubmission_file/ballots.ts": programWith(9),
      "worksheet.csv": worksheet(
        "11,Asha Rao,asha@uni.example,2026-10-11 10:00",
        "12,Wei Chen,wei@uni.example,2026-10-12 10:00",
      ),
    });
    expect(await total()).toEqual([5, 9, 0]);
    expect(listed()).toMatch(/a time but no file.*\n +Wei Chen: 2026-10-12 10:00 in worksheet.csv\n$/);
    await handIn({ "Wei Chen_12_assignsubmission_file/ballots.ts": programWith(10) });
    expect(await total()).toEqual([5, 9, 0]);
    expect(listed()).toMatch(/Run "paxoslab semester grade hw1":\n +Wei Chen_12\n/);
    await judged({});
    expect(await total()).toEqual([0, 9, 9]);
  });

  it("flags conflicting submission times until times.csv resolves them", async () => {
    await judged({
      "Asha Rao_11_assignsubmission_file/ballots.ts": programWith(9),
      "a.csv": worksheet("11,Asha Rao,asha@uni.example,2026-10-13 10:00"),
      "b.csv": worksheet("11,Asha Rao,asha@uni.example,2026-10-11 10:00"),
    });
    expect(await total()).toEqual([5, 7, 0]);
    expect(listed()).toContain("Asha Rao has different times for one submission");
    await handIn({ "times.csv": "Name,Handed in\nAsha Rao,2026-10-11 10:00\n" });
    expect(await total()).toEqual([0, 9, 0]);
  });

  it("flags a submission that is late in a table but on time in Canvas", async () => {
    await judged({
      "raoasha_5001_1_ballots.ts": programWith(9),
      "export.csv": "ID,Submitted at\n5001,2026-10-13 10:00\n",
    });
    expect(await total()).toEqual([5, 7, 0]);
    expect(listed()).toContain("on time in Canvas, but 2 days late by the course file");
  });

  it.each([
    [
      "points: 4",
      5,
      13,
      /have no sign.*"points: \+4" or "set: 4".*above the maximum.*Asha Rao, ballots: 13 of 10/s,
    ],
    ["points: +4", 5, 13, /above the maximum/],
    ["bonus: 4", 0, 13, /^/],
    ["set: 4", 0, 4, /^/],
  ])("with the adjustment %s, exits with %i and gives %i points", async (amount, code, points, text) => {
    const adjust = `adjust: [{ student: Asha Rao, exercise: ballots, ${amount}, because: oral exam }]`;
    await judged({ "raoasha_5001_1_ballots.ts": programWith(9) }, rules + adjust);
    expect(await total()).toEqual([code, points, 0]);
    expect(said).toMatch(text);
  });

  it("warns that an excused student's grade must be removed on the platform by hand", async () => {
    await judged({
      "raoasha_5001_1_ballots.ts": programWith(9),
      "chenwei_5006_2_ballots.ts": programWith(10),
    });
    await total();
    await put({ "course.yaml": `${rules}excused: [{ student: Asha Rao, homework: hw1 }]` });
    await total();
    expect(listed()).toMatch(/remove it by hand on the platform:\n +Asha Rao\n$/);
  });

  it("lists a file whose last line names another exercise or another student", async () => {
    await judged({
      "raoasha_5001_1_ballots.ts": `${programWith(0)}// Handed in: quorum, not checked, by Asha Rao\n`,
      "chenwei_5006_2_ballots.ts": `${programWith(10)}// Handed in: ballots, not checked, by Asha Rao\n`,
    });
    expect(await total()).toEqual([5, 0, 10]);
    expect(listed()).toMatch(/this is the file of quorum.*"chenwei_5006".*says that it is by Asha Rao/s);
  });
});

describe("paxoslab grade", () => {
  async function upload(format: GradeFlags["format"], table: string): Promise<readonly (number | string)[]> {
    await put({ "roster.csv": table });
    said = "";
    const [roster, out] = [join(folder, "roster.csv"), join(folder, "upload.csv")];
    const code = await grade([join(folder, "grades/hw1/judged.json")], { from: true, format, roster, out });
    const rows = (await read("upload.csv")).trim().split("\n").slice(1);
    return [code, ...rows.map((row) => row.split(",").slice(0, 3).join())];
  }

  it("gives a Moodle group's grade to its members, not to a student with the group's ID", async () => {
    await judged({
      "Team Red_12_assignsubmission_file/ballots.ts": programWith(10),
      "Team Blue_13_assignsubmission_file/ballots.ts": programWith(5),
    });
    const table = worksheet("11,Asha Rao,,,Team Red", "12,Bela Sen,,,Team Blue", "13,Wei Chen,,,Team Red");
    expect(await upload("moodle", table)).toEqual([
      0,
      "Participant 11,Asha Rao,14",
      "Participant 12,Bela Sen,7",
      "Participant 13,Wei Chen,14",
    ]);
    expect(await upload("moodle", table.replace("Group", "Remark"))).toEqual([5]);
    expect(listed()).toContain('12 is Bela Sen, whose name is different. A group needs a column "Group"');
  });

  it("asks for a roster with submission times if Canvas marks a student as late", async () => {
    await judged({
      "raoasha_5001_1_ballots.ts": programWith(9),
      "chenwei_LATE_5006_2_ballots.ts": programWith(10),
    });
    const [report, course, out] = ["grades/hw1/judged.json", "course.yaml", "upload.csv"].map((name) =>
      join(folder, name),
    );
    const flags = { from: true, format: "canvas", course: course!, out: out! } as const;
    expect(await grade([report!], flags)).toBe(5);
    expect(listed()).toMatch(/in a column "Handed in" of a roster \(--roster\):\n +chenwei_5006\n$/);
    await put({ "roster.csv": "Name,Handed in\nchenwei_5006,2026-10-14 10:00\n" });
    expect(await grade([report!], { ...flags, roster: join(folder, "roster.csv") })).toBe(0);
    expect(await read("upload.csv")).toContain(",5006,,7\n");
  });

  it("does not match a student by name if the roster has a different ID", async () => {
    await judged({
      "guptaasha_5001_1_ballots.ts": programWith(10),
      "chenwei_5005_2_ballots.ts": programWith(10),
    });
    expect(await upload("canvas", roster)).toEqual([5, "Points Possible,,", "Asha Rao,5001,"]);
    expect(listed()).toContain("Wei Chen has the ID 5006, not 5005");
  });
});
