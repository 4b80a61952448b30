import { readFileSync } from "node:fs";
import { join } from "node:path";
import { expect, it } from "vitest";
import { root } from "../../../../dev/places.ts";
import { grade } from "../../../../src/grader/commands/grade/run.ts";
import { folderOfTest, writeFiles } from "../../../support/folders.ts";
import { captureTerminal } from "./terminal.ts";

const rules = "points: { ballots: 20 }\ndeadline: 2026-12-01 23:59 -08:00\nlate: { perDay: 10% }\n";
const assignment = { due_date: "2026-12-01T23:59:00.000000-08:00" };
const twoDaysLate = { created_at: "2026-12-03T14:22:32.365935-08:00", assignment, users: [{ assignment }] };

/** Grades a correct solution in the folders that Gradescope makes. */
async function autograde(metadata: object | null, course = rules) {
  const terminal = captureTerminal();
  const folder = writeFiles(folderOfTest(), {
    "submission/ballots.ts": readFileSync(join(root, "solutions/ballots/ballots.ts"), "utf8"),
    "course.yaml": course,
    ...(metadata !== null && { "submission_metadata.json": JSON.stringify(metadata) }),
  });
  const out = join(folder, "results.json");
  await grade([join(folder, "submission")], {
    format: "gradescope",
    exercise: ["ballots"],
    course: join(folder, "course.yaml"),
    allowWeakIsolation: true,
    out,
  });
  const { score, output } = JSON.parse(readFileSync(out, "utf8")) as { score: number; output: string };
  return { score, output, warnings: terminal() };
}

it("the late rule applies to Gradescope's submission time", async () => {
  const { score, output, warnings } = await autograde(twoDaysLate);
  expect(score).toBe(16);
  expect(output).toContain("2 days late");
  expect(warnings).not.toContain("deadline");
});

it("an extension that was granted in Gradescope counts", async () => {
  const users = [{ assignment }, { assignment: { due_date: "2026-12-02T23:59:00.000000-08:00" } }];
  expect(await autograde({ ...twoDaysLate, users })).toMatchObject({ score: 18 });
});

it("the course's deadline overrides Gradescope's due date, with a warning", async () => {
  const { score, warnings } = await autograde(twoDaysLate, rules.replace("12-01", "12-04"));
  expect(score).toBe(20);
  expect(warnings).toContain("Gradescope's due date is 2026-12-01T23:59");
});

it("the autograder warns about a missing submission time and a rule for a named student", async () => {
  const { score, warnings } = await autograde(
    null,
    `${rules}excused: [{ student: Asha, exercise: ballots }]`,
  );
  expect(score).toBe(20);
  expect(warnings).toMatch(
    /known only as "submission".*was not applied, because the submission has no time/s,
  );
});

it("unreadable metadata gives no score rather than a wrong one", async () => {
  await expect(autograde({ created_at: "soon" })).rejects.toThrow("(created_at: Invalid time)");
});
