/**
 * Records the workshop plans and the questions of every release from git, and keeps the questions that have since left
 * the lessons in retired-questions.json. Run it after removing a question, or adding a release below.
 */
import { execFileSync } from "node:child_process";
import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { basename, join } from "node:path";
import { parseNotebook } from "../../src/kernel/ipynb/index.ts";
import { parseQuestionCell } from "../../src/lab/shared/cells.ts";
import { heirsOf, type RetiredQuestion } from "../../src/workshop/plan-references.ts";
import { lessonsOfCourse } from "../workshop/course.ts";
import { packSamples } from "./samples.ts";

/** Oldest first, so that the last wording of a question wins. */
const releases = [
  "e625aea",
  "d8b131c4",
  "a66399b5",
  "01e32498",
  "f1643c5e",
  "28cd3314",
  "509acf58",
  "4cf650b4",
  "f2ae0208",
];

const git = (...args: readonly string[]): string =>
  execFileSync("git", args, { encoding: "utf8", maxBuffer: 1e9 });

const folder = mkdtempSync(join(tmpdir(), "paxoslab-plans-"));
const questions = new Map<string, RetiredQuestion>();
for (const release of releases) {
  for (const path of git("ls-tree", "-r", "--name-only", release, "notebooks").split("\n")) {
    const text = (): string => git("show", `${release}:${path}`);
    if (path.endsWith(".yaml")) writeFileSync(join(folder, `${release}-${basename(path)}`), text());
    if (!/^notebooks\/[^/]+\.ipynb$/.test(path)) continue;
    const lesson = basename(path, ".ipynb");
    for (const cell of parseNotebook(text(), path).cells) {
      const question = parseQuestionCell(cell);
      if (question === null) continue;
      const { choices, right } = question;
      const withoutFacts = (markdown: string): string => markdown.replaceAll(/<!--[^]*?-->/g, "");
      const wording = { text: withoutFacts(question.text), choices, right };
      questions.set(`${lesson} ${cell.id}`, { lesson, id: cell.id!, ...wording });
    }
  }
}
writeFileSync(join(folder, "questions.txt"), [...questions.keys()].join("\n"));
await packSamples("plans", folder);
rmSync(folder, { recursive: true });

const lessons = await lessonsOfCourse("*.ipynb");
const retired = [...questions.values()].filter(({ lesson, id }) =>
  heirsOf(lesson, lessons).every(({ notebook }) =>
    notebook.cells.every((cell) => cell.id !== id || parseQuestionCell(cell) === null),
  ),
);
writeFileSync(
  new URL("../../src/workshop/retired-questions.json", import.meta.url),
  `[\n${retired.map((question) => JSON.stringify(question)).join(",\n")}\n]\n`,
);
console.log(`${retired.length} of ${questions.size} released questions are retired.`);
