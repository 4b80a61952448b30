import { csvTable } from "../../platform/files/index.ts";
import {
  timeText,
  changesText,
  marksText,
  marksOf,
  fileText,
  byStudent,
  classSeedOf,
  classSeedsText,
  pointsOf,
  problemOf,
  seedsOf,
  uncappedPointsOf,
} from "../class/grades.ts";
import { withDisplayNames, displayNames } from "../class/members.ts";
import type { ClassReport, Grade } from "../class/schema.ts";
import { escapeHtml } from "../../text/index.ts";
import { classPage } from "./class-page.ts";
import { toMarkdown } from "./document.ts";
import { canvas, moodle, type Upload } from "./gradebooks.ts";
import type { Format } from "./formats.ts";
import type { ExerciseTexts } from "./similar-programs.ts";
import { feedback } from "./feedback.ts";
import { folderOfPages, type Page } from "./student-pages.ts";
import {
  testsOf,
  classroom50,
  exercism,
  gradescope,
  type TestResult,
  type Classroom50Context,
} from "./platforms.ts";

/** One text, a folder of pages, or an archive of pages. */
export type Rendered =
  | {
      readonly kind: "text";
      readonly text: string;
      /** Notes to print on the terminal about how to use the text. */
      readonly notes?: readonly string[];
    }
  | { readonly kind: "pages"; readonly pages: readonly Page[] }
  /** Pages for a zip file. */
  | { readonly kind: "archive"; readonly pages: readonly Page[]; readonly notes: readonly string[] };

/** @throws RangeError if the format does not support this report. */
export function render(
  report: ClassReport,
  format: Format,
  context: Classroom50Context,
  upload: Upload = { madeAt: new Date() },
  given: ExerciseTexts = () => ({ stub: "", solution: "" }),
): Rendered {
  const text = (content: string): Rendered => ({ kind: "text", text: content });
  switch (format) {
    case "json":
      return text(`${JSON.stringify(report, null, 1)}\n`);
    case "csv":
      return text(csv(report));
    case "excel":
      // Excel needs the byte order mark for accented names. Other programs would read it as part of the first header.
      return text(`\uFEFF${csv(report)}`);
    case "canvas":
      return { kind: "text", ...canvas(report, upload) };
    case "moodle":
      return { kind: "text", ...moodle(report, upload) };
    case "feedback":
      return { kind: "archive", ...feedback(report, upload.madeAt) };
    case "junit":
      return text(junit(withDisplayNames(report)));
    case "gradescope":
      return text(gradescope(report));
    case "classroom50":
      return text(classroom50(report, context));
    case "exercism":
      return text(exercism(report));
    case "markdown":
      return text(toMarkdown(classPage(withDisplayNames(report), given)));
    case "html":
      return { kind: "pages", pages: folderOfPages(withDisplayNames(report), given, upload.madeAt) };
  }
}

/**
 * One row per student and exercise. Programs read this format: columns keep their positions, and new ones
 * are added at the end.
 */
function csv(report: ClassReport): string {
  const names = displayNames(report);
  const judged = ({ result }: Grade) => (result.kind === "judged" ? result : null);
  const columns: Readonly<Record<string, (grade: Grade) => string | number | boolean | null | undefined>> = {
    student: ({ student }) => student,
    exercise: ({ exercise }) => exercise,
    points: pointsOf,
    of: ({ of }) => of,
    passed: (grade) => grade.of > 0 && pointsOf(grade) === grade.of,
    result: ({ result }) => result.kind,
    problem: problemOf,
    "behaves like": (grade) => judged(grade)?.verdict.behavesLike,
    isolation: (grade) => judged(grade)?.isolation.kind,
    seed: (grade) => judged(grade)?.verdict.seed,
    "class seed": ({ exercise }) => classSeedOf(report, exercise),
    "final points": (grade) => marksOf(grade).points,
    "final of": (grade) => marksOf(grade).of,
    changes: changesText,
    "handed in": timeText,
    name: ({ student }) => names.get(student),
    file: ({ file }) => file?.path,
    bytes: ({ file }) => file?.size,
    sha256: ({ file }) => file?.sha256,
    "points before cap": uncappedPointsOf,
  };
  const rows = report.grades.map((grade) => Object.values(columns).map((cell) => cell(grade) ?? ""));
  return csvTable([Object.keys(columns), ...rows]);
}

/**
 * JUnit XML for Jenkins and similar tools (the schema junit-10.xsd of Jenkins' xunit plugin): one suite per student,
 * and one test case per check.
 */
function junit(report: ClassReport): string {
  const seed = report.seeds === undefined ? String(report.seed) : classSeedsText(report);
  const suites = byStudent(report.grades).map(([student, grades]) => suite(student, grades, seed));
  return `<?xml version="1.0" encoding="UTF-8"?>\n<testsuites name="paxoslab">\n${suites.join("")}</testsuites>\n`;
}

function suite(student: string, grades: readonly Grade[], seed: string): string {
  const lines = grades.flatMap(testsOf);
  const count = (outcome: TestResult["outcome"]): number =>
    lines.filter((line) => line.outcome === outcome).length;
  const attributes =
    `name="${escapeForXml(student)}" tests="${lines.length}" failures="${count("failed")}" ` +
    `errors="${count("error")}" skipped="${count("skipped")}"`;
  const each = (label: string, inWords: (grade: Grade) => string | null) =>
    grades.flatMap((grade) => {
      const text = inWords(grade);
      return text === null ? [] : [[`${label} of ${grade.exercise}`, text] as const];
    });
  const seeds = Object.entries(seedsOf(grades)).map(([slug, value]) => [slug, String(value)] as const);
  const entries = [
    ["seed of the class", seed] as const,
    ...seeds,
    ...each("points", marksText),
    ...each("file", fileText),
  ];
  const properties = entries.map(
    ([name, value]) => `<property name="${escapeForXml(name)}" value="${escapeForXml(value)}"/>`,
  );
  return ` <testsuite ${attributes}>\n  <properties>${properties.join("")}</properties>\n${lines.map((line) => testcase(student, line)).join("")} </testsuite>\n`;
}

function testcase(student: string, { exercise, name, outcome, message }: TestResult): string {
  const open = `  <testcase name="${escapeForXml(name)}" classname="${escapeForXml(`${student}.${exercise}`)}"`;
  const [sentence = ""] = message.split("\n");
  const detail = `message="${escapeForXml(sentence)}"`;
  switch (outcome) {
    case "passed":
      return `${open}/>\n`;
    case "failed":
      return `${open}><failure ${detail} type="failed">${escapeForXml(message)}</failure></testcase>\n`;
    case "error":
      return `${open}><error ${detail} type="misbehaved">${escapeForXml(message)}</error></testcase>\n`;
    case "skipped":
      return `${open}><skipped ${detail}/></testcase>\n`;
  }
}

/**
 * Replaces characters that XML 1.0 does not allow even when escaped: most control characters and unpaired
 * surrogates.
 */
function escapeForXml(text: string): string {
  const allowed = text
    .toWellFormed()
    // eslint-disable-next-line no-control-regex
    .replace(/[\u0000-\u0008\u000B\u000C\u000E-\u001F\uFFFE\uFFFF]/g, "\uFFFD");
  return escapeHtml(allowed).replaceAll("\n", "&#10;");
}
