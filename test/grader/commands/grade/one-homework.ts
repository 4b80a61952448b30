/** A semester with one homework, whose submissions are really judged. */
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { gradeHomework, type SemesterFlags } from "../../../../src/grader/commands/grade/semester.ts";
import { folderOfTest } from "../../../support/folders.ts";
import { writeFiles, type Files } from "../../fixtures.ts";
import { captureTerminal } from "./terminal.ts";

export const right = readFileSync(
  new URL("../../../../solutions/ballots/ballots.ts", import.meta.url),
  "utf8",
);
export const stub = readFileSync(
  new URL("../../../../exercises/ballots/ballots.ts", import.meta.url),
  "utf8",
);

/** Fails the same checks as the stub, but is not flagged for being it. */
export const wrong = `${stub}\nexport const hasTried = true;\n`;

export async function oneHomework(files: Files, rules = "") {
  const [folder, said] = [folderOfTest(), captureTerminal()];
  await writeFiles(folder, {
    "course.yaml": `homework: { hw1: { exercises: [ballots], deadline: 2026-10-11 } }\npoints: { ballots: 10 }\nlate: { perDay: 10% }\n${rules}`,
    "class.csv": "Name,ID\nAsha Rao,101\nBela Sen,102\nChitra Das,103\n",
  });
  const submissions = await writeFiles(join(folder, "submissions/hw1"), files);
  const path = (name: string): string => join(folder, "grades/hw1", name);
  const read = (name: string): string => readFileSync(path(name), "utf8");
  return {
    folder,
    submissions,
    said,
    path,
    read,
    grade: (flags: Partial<SemesterFlags> = {}) =>
      gradeHomework("hw1", { folder, allowWeakIsolation: true, jobs: 1, ...flags }),
    /** Of Asha, Bela and Chitra. */
    points: () =>
      read("../total.csv")
        .trim()
        .split("\n")
        .slice(1)
        .map((row) => Number(row.split(",")[3])),
  };
}
