import { spawnSync } from "node:child_process";
import { cpSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { describe, expect, it } from "vitest";
import table from "../../../src/grader/course/stub-checks.json" with { type: "json" };
import { marksOf, readCourse, withCourse, type ClassReport } from "../../../src/grader/index.ts";
import { comparedWith } from "../../../src/grader/class/compare.ts";
import { exercisesAndProjects } from "../../judge/core/all-exercises.ts";
import { judged, solutionFile, stubOf } from "../../judge/core/bank.ts";
import { stubFile } from "../../judge/stubs/slugs.ts";
import { edited } from "../../lessons/mutants/listing.ts";
import { folderOfSuite, folderOfTest } from "../../support/folders.ts";
import { program } from "../../support/program.ts";
import { writeFiles } from "../fixtures.ts";

const paxoslab = (cwd: string, ...args: string[]) =>
  spawnSync(process.execPath, [program, ...args], { cwd, encoding: "utf8" });

it.each(exercisesAndProjects)(
  "stub-checks.json lists the checks that the stub of $slug passes",
  async (exercise) => {
    const { cases } = judged(exercise, await stubOf(exercise.slug), { seed: 1, isScoreOnly: true });
    const passed = cases.flatMap(({ outcome }, index) => (outcome.kind === "passed" ? index : []));
    expect(new Map(Object.entries(table)).get(exercise.slug) ?? []).toEqual(passed);
  },
);

describe("a course with scoring: own-work", async () => {
  const folder = folderOfSuite();
  const right = readFileSync(solutionFile("acceptor"), "utf8");
  const rules = "points: { acceptor: 20 }\nweights: { acceptor: { crashes and restarts: 5 } }\n";
  const files = {
    "Asha/acceptor.ts": right,
    "Bela/acceptor.ts": readFileSync(
      join(import.meta.dirname, "../../judge/submissions/acceptor/unsafe-same-value-keeps-ballot.txt"),
      "utf8",
    ),
    "Chitra/acceptor.ts": readFileSync(stubFile("acceptor"), "utf8"),
  };
  await writeFiles(join(folder, "class"), files);
  await writeFiles(folder, { "course.yaml": `scoring: own-work\n${rules}` });
  const options = ["--course", "course.yaml", "--format", "json", "--allow-weak-isolation"];
  const report = JSON.parse(paxoslab(folder, "grade", "class", ...options).stdout) as ClassReport;
  const pointsIn = ({ grades }: ClassReport) => grades.map((grade) => marksOf(grade).points);

  it("gives a correct solution everything, an unsafe one less than half, and the stub nothing", () => {
    expect(pointsIn(report)).toMatchInlineSnapshot(`
      [
        20,
        6.67,
        0,
      ]
    `);
  });

  it("shows a student who checks against the course the grader's points", () => {
    const { stdout } = paxoslab(folder, "check", "class/Bela/acceptor.ts", "--course", "course.yaml");
    expect(stdout).toContain(`In this course, that is ${pointsIn(report)[1]} of 20.`);
  });

  it("can be switched off and on again in a stored report, and the comparison says so", () => {
    const without = withCourse(report, readCourse(rules, "course.yaml"));
    expect(pointsIn(without)).toEqual([20, 10, 1.25]);
    expect(withCourse(without, readCourse(`scoring: own-work\n${rules}`, "course.yaml"))).toEqual(report);
    expect(comparedWith(report, without).compared?.differences.map(({ because }) => because)).toEqual(
      Array(2).fill('the course now has "scoring: own-work"'),
    );
  });

  it("rejects weights that leave nothing to earn", () => {
    const weights = report.grades.flatMap(({ result }) =>
      result.kind === "judged" ? result.verdict.cases : [],
    );
    const none = Object.fromEntries(
      weights.map(({ name }) => [name, Number(name.includes("every learner"))]),
    );
    const course = readCourse(
      JSON.stringify({ scoring: "own-work", weights: { acceptor: none } }),
      "course.json",
    );
    expect(() => withCourse(report, course)).toThrow("only checks that the stub passes count");
  });
});

it("scoring: own-work halves the stages that an unsafe project has passed", async () => {
  const forgetful = edited(readFileSync(solutionFile("paxos-server"), "utf8"), [
    "input.persisted ?? initial.disk",
    "initial.disk",
  ]);
  const folder = await writeFiles(folderOfTest(), {
    "paxos-server.ts": forgetful,
    "course.yaml": "scoring: own-work",
  });
  const check = (...flags: string[]) => paxoslab(folder, "check", "./paxos-server.ts", ...flags).stdout;
  expect(check()).toContain("4 of 10 points");
  expect(check("--course", "course.yaml")).toMatch(/2 of 10 points[^]*halved, because the judge found a run/);
});

describe("a custom exercise with scoring: own-work", () => {
  function checkedWith(stub: string) {
    const folder = folderOfTest();
    cpSync(join(import.meta.dirname, "../../../docs/example-course"), folder, { recursive: true });
    writeFileSync(join(folder, "tickets/tickets.ts"), stub);
    return paxoslab(folder, "check", "tickets", "--course", "course.yaml");
  }

  it("gives nothing for the checks that its stub passes", () => {
    const { stdout } = checkedWith("export const nextTicket = (drawn: number[]) => drawn.length + 1;");
    expect(stdout).toMatch(/0 of 3 points[^]*the untouched stub gets 1,/);
  });

  it.each([
    ["export const nextTicket = (drawn: number[]) => Math.max(0, ...drawn) + 1;", "passes every check"],
    ["export const nextTicket = (", "does not load"],
  ])("is refused if its stub is %s", (stub, sentence) => {
    expect(checkedWith(stub).stderr).toContain(`tickets.ts ${sentence}`);
  });
});
