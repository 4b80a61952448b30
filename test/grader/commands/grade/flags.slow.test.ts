/** Grades that the instructor has to review because of what the file is, or of what the platform already has. */
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { describe, expect, it } from "vitest";
import { grade } from "../../../../src/grader/commands/grade/run.ts";
import { folderOfTest } from "../../../support/folders.ts";
import { writeFiles } from "../../fixtures.ts";
import { oneHomework, right, stub } from "./one-homework.ts";
import { solutionsOf040 } from "../../../released/solutions/index.ts";
import { captureTerminal } from "./terminal.ts";

/** The entry that the grader suggests, as the instructor pastes it into the course file. */
const confirmed = (said: string, change = "points: 0") =>
  `adjust:\n${/- { student.*/.exec(said)![0].replace("points: 0", change)}`;

describe("a submission", () => {
  const onTime = "Asha Rao 2026-10-10 ballots.ts";
  const using = (code: string) => right.replace(/function nextBallot[^{]*{/, `$& ${code};`);

  it.each([
    ["the stub in UTF-16", Buffer.from(`\uFEFF${stub}`, "utf16le"), "are the unchanged stub"],
    ["correct, but for an unused clock", using("Date.now()"), "something that the sandbox forbids"],
    [
      "correct, but for a global that only Node has",
      using("new URL('http://localhost')"),
      "something that the sandbox forbids",
    ],
  ])("is flagged if it is %s, and keeps its points once that is confirmed", async (_, text, flag) => {
    const open = await oneHomework({ [onTime]: text });
    expect(await open.grade()).toBe(5);
    expect(open.said()).toContain(flag);
    const settled = await oneHomework({ [onTime]: text }, confirmed(open.said()));
    expect(await settled.grade()).toBe(0);
    expect(settled.points()).toEqual(open.points());
  });

  it("is flagged for a name that is not defined, even if that fails only a few checks", async () => {
    expect(await (await oneHomework({ [onTime]: using("nxet()") })).grade()).toBe(5);
  });
});

async function gradeOne(slug: string, text: string, name = `${slug}.ts`) {
  const [folder, said] = [folderOfTest(), captureTerminal()];
  const [submissions, out] = [join(folder, "submissions"), join(folder, "report.json")];
  await writeFiles(submissions, { [`Asha/${name}`]: text });
  const flags = { format: "json", exercise: [slug], allowWeakIsolation: true, jobs: 1, out } as const;
  return { code: await grade([submissions], flags), said, folder, report: out };
}

describe("a solution in the names of release 0.4.0", () => {
  it.each(solutionsOf040)(
    "of $slug is flagged, with a pointer to the upgrade notes",
    async ({ slug, text }) => {
      const { code, said } = await gradeOne(slug, text);
      expect(code).toBe(5);
      expect(said()).toContain("docs/upgrading.md");
    },
  );

  const { text } = solutionsOf040.find(({ slug }) => slug === "leader")!;
  const cell = { cell_type: "code", source: text, metadata: {}, outputs: [], execution_count: null };
  it.each([
    ["homework.ts", text],
    ["homework.ipynb", JSON.stringify({ nbformat: 4, nbformat_minor: 4, metadata: {}, cells: [cell] })],
  ])("is flagged in a file called %s too", async (name, contents) => {
    expect((await gradeOne("leader", contents, name)).code).toBe(5);
  });
});

describe("one slip that fails most checks", () => {
  const solutionOf = (slug: string) =>
    readFileSync(new URL(`../../../../solutions/${slug}/${slug}.ts`, import.meta.url), "utf8");
  const withoutImport = (slug: string, name: string) => solutionOf(slug).replace(`${name},`, "");
  const choosingBallots = (code: string) =>
    solutionOf("proposer").replace("const ballot = nextBallot", `${code}; $&`);

  it.each([
    [
      "a forgotten import",
      "proposer",
      withoutImport("proposer", "nextBallot"),
      /In \d+ of 18 checks: .*nextBallot'? is not defined/,
    ],
    ["an endless loop", "proposer", choosingBallots("for (;;)"), /In \d+ of 18 checks: .*endless loop/],
    [
      "a forgotten import in a project",
      "kv-server",
      withoutImport("kv-server", "unchanged"),
      /In 4 of 4 stages: .*is not defined/,
    ],
  ])(
    "is flagged if it is %s, also in a stored report, until it is confirmed",
    async (_, slug, text, reason) => {
      const { code, said, folder, report } = await gradeOne(slug, text);
      expect(code).toBe(5);
      expect(said()).toMatch(reason);
      const [line] = /- { student.*/.exec(said())!;
      const stored = { from: true, format: "csv", out: join(folder, "grades.csv") } as const;
      expect(await grade([report], stored)).toBe(5);
      await writeFiles(folder, { "course.yaml": `adjust:\n${line}` });
      expect(await grade([report], { ...stored, course: join(folder, "course.yaml") })).toBe(0);
    },
  );

  it("is not flagged if it marks code that is still to be written", async () => {
    const { code } = await gradeOne("proposer", choosingBallots('throw new Error("Not implemented")'));
    expect(code).toBe(0);
  });
});

describe("a grade on the platform", () => {
  const worksheet = (asha: string, bela = "", comment = "") => ({
    "worksheet.csv": `Identifier,Full name,Status,Grade,Maximum grade,Last modified (submission),Feedback comments
Participant 11,Asha Rao,Submitted for grading - 10 hours late,"${asha}",100.00,2026-10-12 10:00,${comment}
Participant 12,Bela Sen,No submission,${bela},100.00,-,
Participant 13,Chitra Das,Submitted for grading,,100.00,2026-10-10 10:00,`,
  });
  const inMoodle = {
    "Asha Rao_11_assignsubmission_file/ballots.ts": right,
    "Chitra Das_13_assignsubmission_file/ballots.ts": right,
  };

  it("is flagged and left out of the upload if we did not give it, even without a submission", async () => {
    const { grade, said, read } = await oneHomework({ ...inMoodle, ...worksheet("100.00", "85.00") });
    expect(await grade()).toBe(5);
    expect(said()).toMatch(/"Asha Rao".*Moodle has 100.00 of 100, and the grader 90\./);
    expect(said()).toMatch(/"Bela Sen".*Moodle has 85.00 of 100, and the grader 0\./);
    expect(read("moodle.csv").match(/Participant \d+/g)).toEqual(["Participant 13"]);
  });

  it("leaves an empty upload if every submission has one", async () => {
    const { grade, read } = await oneHomework({
      "Asha Rao_11_assignsubmission_file/ballots.ts": right,
      ...worksheet("100.00"),
    });
    expect(await grade()).toBe(5);
    expect(read("moodle.csv")).not.toContain("Participant");
  });

  it.each([
    ["set: 10", "100"],
    ["points: 0", "90"],
  ])("is settled by %j, and %s is uploaded", async (change, uploaded) => {
    const files = { ...inMoodle, ...worksheet("95.00") };
    const open = await oneHomework(files);
    await open.grade();
    const { grade, read } = await oneHomework(files, confirmed(open.said(), change));
    expect(await grade()).toBe(0);
    expect(read("moodle.csv")).toContain(`Asha Rao,${uploaded},`);
  });

  it.each([
    ["it equals ours", worksheet("90,00", "0.00"), 0],
    [
      "our comment shows that we uploaded it",
      worksheet("70.00", "", "Total: 7 of 10<br>Ballots: 7 of 10"),
      0,
    ],
    ["it was changed after our upload", worksheet("75.00", "", "Total: 7 of 10<br>Ballots: 7 of 10"), 5],
  ])("gives the exit code that fits if %s", async (_, table, code) => {
    expect(await (await oneHomework({ ...inMoodle, ...table })).grade()).toBe(code);
  });

  it("is recognised as ours after the rules have changed twice", async () => {
    const { grade, folder, points } = await oneHomework({ ...inMoodle, ...worksheet("90.00") });
    const rules = readFileSync(join(folder, "course.yaml"), "utf8");
    for (const perDay of [10, 20, 30, 30]) {
      await writeFiles(folder, { "course.yaml": rules.replace("10%", `${perDay}%`) });
      expect(await grade()).toBe(0);
    }
    expect(points()[0]).toBe(7);
  });

  it("is flagged by paxoslab grade too", async () => {
    const { submissions, folder, said } = await oneHomework({ ...inMoodle, ...worksheet("50.00") });
    const flags = { format: "moodle", exercise: ["ballots"], allowWeakIsolation: true, jobs: 1 } as const;
    const out = join(folder, "upload.csv");
    expect(await grade([submissions], { ...flags, roster: join(submissions, "worksheet.csv"), out })).toBe(5);
    expect(said()).toContain("Moodle has 50.00 of 100");
    expect(readFileSync(out, "utf8")).not.toContain("Asha");
  });

  it("is flagged in Canvas's gradebook, in the column of this homework only", async () => {
    const { grade, folder, said, read } = await oneHomework({
      "raoasha_101_1_ballots.ts": right,
      "senbela_102_2_ballots.ts": right,
    });
    await writeFiles(folder, {
      "class.csv": `Student,ID,SIS User ID,hw1 (71),hw2 (72)\nPoints Possible,,,10,10\n"Rao, Asha",101,0012340,EX,\n"Sen, Bela",102,0012341,10.00,3`,
    });
    expect(await grade()).toBe(5);
    expect(said().match(/Canvas has \S+/g)).toEqual(["Canvas has EX"]);
    expect(
      read("../total.csv")
        .trim()
        .split(/\r?\n/)
        .map((row) => row.split(",").at(-1)),
    ).toEqual(["student number", "0012340", "0012341"]);
  });
});
