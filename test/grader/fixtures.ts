/** Files and reports for the tests of the grader. */
import { mkdir, writeFile } from "node:fs/promises";
import { dirname, join } from "node:path";
import { buffer } from "node:stream/consumers";
import { pack } from "tar-stream";
import { assert } from "vitest";
import { ZipFile } from "yazl";
import {
  render,
  withRoster,
  type ClassReport,
  type Classroom50Context,
  type Format,
  type Grade,
  type Member,
} from "../../src/grader/index.ts";

/** Contents by their paths. */
export type Files = Readonly<Record<string, string | Uint8Array>>;

/** @returns the folder. */
export async function writeFiles(folder: string, files: Files): Promise<string> {
  for (const [path, content] of Object.entries(files)) {
    await mkdir(dirname(join(folder, path)), { recursive: true });
    await writeFile(join(folder, path), content);
  }
  return folder;
}

export async function zip(files: Files): Promise<Buffer> {
  const archive = new ZipFile();
  // Starting a compressor for each of thousands of empty files takes many seconds.
  for (const [name, content] of Object.entries(files))
    archive.addBuffer(Buffer.from(content), name, { compress: content.length > 0 });
  archive.end();
  return buffer(archive.outputStream);
}

export async function tar(files: Readonly<Record<string, string>>): Promise<Buffer> {
  const archive = pack();
  for (const [name, content] of Object.entries(files)) archive.entry({ name }, content);
  archive.finalize();
  return buffer(archive);
}

/** The grade of somebody who has handed in something, for tests in which the verdict plays no part. */
export const unjudged = (student: string, exercise: string, more: Partial<Grade> = {}): Grade => ({
  student,
  exercise,
  of: 10,
  result: { kind: "not readable", sentence: "It is empty." },
  ...more,
});

export const reportOf = (...grades: readonly Grade[]): ClassReport => ({
  version: 1,
  seed: 7,
  exercises: [...new Set(grades.map(({ exercise }) => exercise))],
  grades,
});

/** The rows of a report with the names of a roster, without those of members who have handed in nothing. */
export function withNames(report: ClassReport, members: readonly Member[]): ClassReport {
  const students = new Set(report.grades.map(({ student }) => student));
  const { grades } = withRoster(report, members).report;
  return { ...report, grades: grades.filter(({ student }) => students.has(student)) };
}

/** The variables of Classroom 50's runner. */
export const runner: Classroom50Context = {
  CLASSROOM: "bmc-2026",
  ASSIGNMENT: "acceptor",
  USERNAME: "ana",
  SUBMISSION_TAG: "submit/20261121T120000Z-abcdef1",
  COMMIT_URL: "https://github.example/bmc/repo/commit/abcdef1",
  RELEASE_URL: "https://github.example/bmc/repo/releases/tag/x",
  SUBMITTED_AT: "2026-11-21T12:00:00Z",
};

/** A report in a format of one file. */
export function textIn(report: ClassReport, format: Format, context = runner): string {
  const rendered = render(report, format, context);
  assert(rendered.kind === "text");
  return rendered.text;
}

/** A report in a format of several files, by their names. */
export function pagesIn(report: ClassReport, format: Format = "html"): ReadonlyMap<string, string> {
  const rendered = render(report, format, {}, { madeAt: new Date(2026, 11, 21, 12) });
  assert(rendered.kind !== "text");
  return new Map(rendered.pages.map(({ name, text }) => [name, text]));
}
