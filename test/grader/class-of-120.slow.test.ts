import { writeFile } from "node:fs/promises";
import { join } from "node:path";
import { beforeAll, expect, it } from "vitest";
import { findSubmissions } from "../../src/grader/intake/class.ts";
import { lastAttempts } from "../../src/grader/intake/read-submission.ts";
import { Graders, readRoster, withRoster } from "../../src/grader/index.ts";
import { folderOfSuite } from "../support/folders.ts";
import { classOf120, platforms, type Submitted } from "./class-of-120.ts";
import { zip, unjudged } from "./fixtures.ts";

const slugs = ["ballots", "acceptor"];
const { downloads, right } = await classOf120(7);

const root = folderOfSuite();
beforeAll(async () => {
  for (const [name, files] of downloads) await writeFile(join(root, `${name}.zip`), await zip(files));
});

/** What the grader reads of each student, in the form of what was put in. */
async function readIn(paths: readonly string[]): Promise<ReadonlyMap<string, unknown>> {
  const { submissions, leftOut } = await findSubmissions(paths, { slugs });
  expect(leftOut).toEqual([]);
  const found = new Map<string, unknown>();
  for (const { student, parts } of submissions) {
    const attempts = await lastAttempts(parts, slugs);
    const [its, ...others] = attempts.filter(({ handedIn }) => handedIn.kind !== "nothing");
    expect(others, student).toEqual([]);
    const { handedIn, when } = its!;
    found.set(student, {
      exercise: handedIn.exercise,
      text: handedIn.kind === "text" ? handedIn.text : null,
      handedIn: when,
    });
  }
  return found;
}

const wanted = (all: readonly Submitted[]): ReadonlyMap<string, unknown> =>
  new Map(all.map(({ student, exercise, text, handedIn }) => [student, { exercise, text, handedIn }]));

it("the grader finds the file, exercise and submission time of each of 120 students", async () => {
  const found = await readIn([root]);
  expect(found.size).toBe(120);
  for (const [student, its] of wanted(right)) expect(found.get(student), student).toEqual(its);
});

it.each(Object.keys(platforms))(
  "the grader finds the same submissions in the %s download alone",
  async (platform) => {
    const its = right.filter(({ account }) => account.startsWith(platform));
    expect(await readIn([join(root, `${platform}.zip`)])).toEqual(wanted(its));
  },
);

it("a sample of the 120 submissions gets full marks", async () => {
  const isolation = { kind: "quickjs" } as const;
  const graders = new Graders({ isolation });
  try {
    const found = await readIn([join(root, "canvas.zip"), join(root, "mails.zip")]);
    const few = right.filter((one) => one.exercise === "ballots" && found.has(one.student)).slice(0, 4);
    for (const { student, exercise } of few) {
      const { text } = found.get(student) as Pick<Submitted, "text">;
      const { verdict } = await graders.grade({ exercise, text: text!, seed: 7 });
      expect(verdict.points, student).toBe(verdict.of);
    }
    expect(few).toHaveLength(4);
  } finally {
    await graders.close();
  }
});

it("withRoster matches all 120 students, including two with the same name", () => {
  const lines = right.map(({ name, email, account, number }) => `"${name}",${email},${account},${number}`);
  const members = readRoster(`Name,Email,GitHub username,ID\n${lines.join("\n")}\n`, "class.csv");
  const grades = right.map(({ student, exercise }) => unjudged(student, exercise));
  const { report, notOnRoster } = withRoster({ version: 1, seed: 7, exercises: slugs, grades }, members);
  expect(notOnRoster).toEqual([]);
  const named = new Map(report.grades.map((grade) => [grade.student, grade]));
  expect(named.size).toBe(120);
  for (const { student, name, email, account } of right) {
    const grade = named.get(student)!;
    expect(grade.name, student).toBe(name);
    // Two students with the same name sent their files by e-mail: nothing tells whose is whose.
    const isKnown = !(account === "mails-7" || account === "mails-8");
    expect(grade.email, student).toBe(isKnown ? email : undefined);
  }
});
