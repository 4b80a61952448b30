/** The commands account for every file and every row. Verdicts are prepared. */
import { readFile } from "node:fs/promises";
import { join } from "node:path";
import { beforeEach, expect, it } from "vitest";
import { grade } from "../../../../src/grader/commands/grade/run.ts";
import { writeTotal } from "../../../../src/grader/commands/grade/semester.ts";
import { folderOfTest } from "../../../support/folders.ts";
import { writeFiles, type Files } from "../../fixtures.ts";
import { crashingProgram, judgePrepared, programWith } from "../../semester/prepared.ts";
import { captureTerminal } from "./terminal.ts";

const rules = `homework:
  hw1: { exercises: [acceptor, learner], deadline: 2026-10-11 23:59 Z }
  hw2: { exercises: [quorum], deadline: 2026-10-18 23:59 Z }
points: { acceptor: 10, learner: 10, quorum: 50 }
late: { perDay: 10% }
`;
const acceptor = `${programWith(10)}export function acceptorRole() {}`;
const learner = (points: number): string => `${programWith(points)}export function learnerRole() {}`;
const [half, full] = [learner(5), learner(10)];
const lesson = new URL("../../../../notebooks/04-duels.ipynb", import.meta.url);
const inMoodle = "Asha Rao_11_assignsubmission_file";

let [folder, said] = ["", (): string => ""];
beforeEach(async () => {
  [folder, said] = [folderOfTest(), captureTerminal()];
  await writeFiles(folder, {
    "course.yaml": rules,
    "class.csv": "id,last_name,first_name,email\narao,Rao,Asha,\n",
  });
});

const read = (path: string): Promise<string> => readFile(join(folder, path), "utf8");

async function judge(files: Files, homework = "hw1", slugs = ["acceptor", "learner"]): Promise<void> {
  const report = await judgePrepared(await writeFiles(join(folder, "submissions", homework), files), slugs);
  await writeFiles(folder, { [`grades/${homework}/judged.json`]: JSON.stringify(report) });
}

/** Asha submits a correct acceptor and these files in Moodle. */
async function submit(
  files: Files,
  status = "Submitted for grading",
  at = "2026-10-11 23:59:30",
): Promise<void> {
  await writeFiles(join(folder, "submissions/hw1", inMoodle), { "acceptor.ts": acceptor, ...files });
  await judge({
    "worksheet.csv": `Identifier,Full name,Status,Last modified (submission)\nParticipant 11,Asha Rao,${status},${at}`,
  });
}

/** The exit code, and Asha's points for hw1. */
const total = async (): Promise<readonly number[]> => [
  await writeTotal({ folder }),
  Number((await read("grades/total.csv")).split("\n")[1]!.split(",")[3]),
];

const gradeWith = (roster: string): Promise<number> =>
  grade([join(folder, "grades/hw1/judged.json")], {
    from: true,
    format: "csv",
    roster: join(folder, roster),
    course: join(folder, "course.yaml"),
    out: join(folder, "out.csv"),
  });

async function pasteAdvice(): Promise<void> {
  const entries = said()
    .match(/- \{ student.*/g)!
    .join("\n");
  await writeFiles(folder, { "course.yaml": `${rules}adjust:\n${entries.replace("POINTS", "7")}` });
}

it.each<[string, Files, number]>([
  ["part2.txt (the checks give it 10 of 10)", { "part2.txt": full }, 10],
  ["leaner.ts", { "leaner.ts": full.toLowerCase() }, 10],
  ["learner.test.ts", { "learner.test.ts": "// Tests." }, 10],
  ["README.md (the checks", { "README.md": full }, 10],
  ["acceptor.ts (the checks give it 10", { "acceptor.ts": full, "learner.ts": programWith(0) }, 10],
  ["learner_fixed.ts (the checks give it 10", { "learner.ts": half, "learner_fixed.ts": full }, 15],
  ["learner.ts (the checks give it 5", { "learner.ts": half, "learner-v2.ts": full }, 20],
  ["b/learner.ts (the checks give it 10", { "a/learner.ts": half, "b/learner.ts": full }, 15],
  ["answers.pdf", { "answers.pdf": "%PDF-" }, 10],
  ["learner.pdf (the checks", { "learner.ts": half, "learner.pdf": full }, 15],
  ["fixed.gdoc", { "learner.ts": half, "fixed.gdoc": "{}" }, 15],
  ["fixed.rar", { "learner.ts": half, "fixed.rar": "Rar!" }, 15],
])(
  "semester flags the ungraded file %s until the course file confirms the grade",
  async (name, files, points) => {
    await submit(files);
    expect(await total()).toEqual([5, points]);
    expect(said()).toContain(`Not taken into account: ${name}`);
    for (const page of ["index", "Asha-Rao"])
      expect(await read(`grades/hw1/pages/${page}.html`)).toContain(name);
    await pasteAdvice();
    expect(await total()).toEqual([0, points]);
  },
);

it.each<[string, Files, number]>([
  ["an exercise that was skipped", {}, 10],
  ["a stray file beside full points", { "learner.ts": full, "notes.txt": "Notes." }, 20],
  ["boilerplate", { "learner.ts": half, ".DS_Store": "x", "learner.test.ts": "x", "quorum.ts": "x" }, 15],
  ["two solutions with equal points", { "a/learner.ts": half, "b/learner.ts": `${half};` }, 15],
  ["a lesson", { "learner.ts": half, "duels.ipynb": await readFile(lesson) }, 15],
  ["the stub", { "learner.ts": `// TODO: all\n${learner(0)}`, "learner (1).ts": half }, 15],
  ...["src/course/judge/index.ts", "src/judge/core/index.ts"].map(
    (judge): [string, Record<string, string>, number] => [
      `the course's files in a clone that has ${judge}`,
      {
        "exercises/learner/learner.ts": `// TODO: more\n${half}`,
        "exercises/learner/README.md": full,
        "docs/examples/learner.ts": learner(0),
        [judge]: "x",
      },
      15,
    ],
  ),
  ["an earlier version", { "Version 1/learner.ts": learner(0), "Version 2/learner.ts": half }, 15],
])("semester does not flag %s", async (_, files, points) => {
  await submit(files);
  expect(await total()).toEqual([0, points]);
});

it("semester flags a later attempt that has a test file but no solution", async () => {
  await judge({ "arao_2026-10-09/learner.ts": half, "arao_2026-10-10/learner.test.ts": "// Tests." });
  expect(await total()).toEqual([5, 5]);
});

it.each(["answers.pdf", "learner.docx", "Screenshot.PNG"])(
  "semester lists %s beside a solution without a flag",
  async (name) => {
    await submit({ "learner.ts": half, [name]: "\0" });
    expect(await total()).toEqual([0, 15]);
    expect(await read("grades/hw1/pages/Asha-Rao.html")).toContain(`Not taken into account: ${name}`);
  },
);

it("semester flags a later attempt that has only a document", async () => {
  await judge({
    "arao_2026-10-09/acceptor.ts": acceptor,
    "arao_2026-10-09/learner.ts": half,
    "arao_2026-10-10/fixed.docx": "\0",
  });
  expect(await total()).toEqual([5, 15]);
});

it("renaming an alternative solution to the expected name clears its warning without a penalty", async () => {
  await submit({ "learner.ts": half, "learner_fixed.ts": full });
  expect(await total()).toEqual([5, 15]);
  await submit({ "learner.ts": full });
  expect(await total()).toEqual([0, 20]);
});

it("the JUnit report lists ungraded files", async () => {
  await submit({ "learner.ts": crashingProgram, "notes.pdf": "%PDF-" });
  await grade([join(folder, "grades/hw1/judged.json")], {
    from: true,
    format: "junit",
    out: join(folder, "out.xml"),
  });
  expect(await read("out.xml")).toContain("Not taken into account: notes.pdf.");
});

it("a bonus does not clear the warning about an ungraded file", async () => {
  await submit({ "learner.ts": half, "notes.txt": "Notes." });
  await writeFiles(folder, {
    "course.yaml": `${rules}adjust: [{ student: arao, exercise: learner, bonus: 5, because: talk }]`,
  });
  expect(await total()).toEqual([5, 20]);
});

it("semester flags a file that was added after judging", async () => {
  await submit({ "learner.ts": half });
  await writeFiles(folder, { [`submissions/hw1/${inMoodle}/learner_fixed.ts`]: full });
  expect(await total()).toEqual([5, 15]);
});

it.each([
  ["Submitted for grading - 10 hours late - Extension granted until: 13 October 2026", "2026-10-14", 0, 18],
  ["Submitted for grading - Excused by the dean", "2026-10-14", 5, 14],
  ["Submitted for grading - Excused by the dean", "2026-10-11", 0, 20],
  ["Draft (not submitted)", "2026-10-11", 5, 20],
])(
  "with Moodle's status %s on %s, semester exits with %i and gives %i points",
  async (status, at, code, points) => {
    await submit({ "learner.ts": full }, status, at);
    expect(await total()).toEqual([code, points]);
    expect(await gradeWith("submissions/hw1/worksheet.csv")).toBe(code);
    expect(await read("out.csv")).toContain(`,${points / 2},10,`);
  },
);

it("semester reads nbgrader's roster, and the timestamp of each assignment", async () => {
  await judge({
    "arao/ps1/acceptor.ts": acceptor,
    "arao/ps1/timestamp.txt": "2026-10-11 23:59:59.923456 UTC",
    "arao/ps1/ballots.ts": "// Another homework.",
    "arao/ps2/learner.ts": full,
    "arao/ps2/timestamp.txt": "2026-10-14 08:00:00.123456 UTC",
    "arao/ps2/submission_secret.txt": "0f",
  });
  expect(await total()).toEqual([0, 17]);
});

it("semester ignores a timestamp.txt that a student has uploaded to Moodle", async () => {
  await judge({ [`${inMoodle}/acceptor.ts`]: acceptor, [`${inMoodle}/timestamp.txt`]: "2026-10-01" });
  expect(await total()).toEqual([5, 10]);
  expect(said()).toContain("have no time");
});

it("grade flags an unmatched submission only if a student on the roster has none", async () => {
  await judge({ "stranger/acceptor.ts": acceptor });
  expect(await gradeWith("class.csv")).toBe(5);
  await judge({ "arao/acceptor.ts": acceptor });
  expect(await gradeWith("class.csv")).toBe(0);
});

it("semester reports a grader crash to the instructor only, and accepts a manual grade", async () => {
  await submit({ "learner.ts": crashingProgram });
  expect(await total()).toEqual([1, 10]);
  expect(said()).toMatch(/"Asha Rao", exercise: learner.* # RangeError: The judge has crashed\.\n$/);
  expect(await read("grades/hw1/pages/Asha-Rao.html")).not.toContain("RangeError");
  expect(await read("grades/hw1/moodle.csv")).not.toContain("Asha");
  await pasteAdvice();
  expect(await total()).toEqual([0, 17]);
  expect(await read("grades/hw1/moodle.csv")).toContain("Asha Rao,17,");
});

it("semester says why a published grade has changed", async () => {
  await writeFiles(folder, { "course.yaml": rules.replace("10%", "10%, free: 1") });
  await submit({ "learner.ts": full }, "Submitted for grading - 1 min late", "2026-10-12");
  expect(await total()).toEqual([0, 20]);
  await judge({ "Asha Rao 2026-10-19 quorum.ts": programWith(10) }, "hw2", ["quorum"]);
  expect(await total()).toEqual([0, 18]);
  expect(said()).toContain("10 of 10 → 9 of 10 (free late days moved from hw1 to hw2;");
  await judge({ "times.csv": "Name,Handed in\nAsha Rao,2026-10-10" });
  expect(await total()).toEqual([0, 20]);
  expect(said()).toContain("the submission time was 2026-10-12, is now 2026-10-10");
});
