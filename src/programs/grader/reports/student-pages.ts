/** The feedback for students: a folder of pages, or the files that Moodle and Canvas distribute. */
import { catalogued, verdictHtml, verdictText, oneLine } from "../../../course/judge/index.ts";
import { drawnRun } from "../../../course/verify/index.ts";
import {
  changesText,
  fileText,
  isMarked,
  leftoversText,
  marksText,
  pointsIn,
  pointsText,
  problemOf,
  totalIn,
  byStudent,
  seedsText,
} from "../class/grades.ts";
import { displayNames } from "../class/members.ts";
import type { ClassReport, Grade } from "../class/schema.ts";
import { classPage } from "./class-page.ts";
import { heading, paragraph, table, toHtml, toText, type Block, type Document } from "./document.ts";
import { platformNumber } from "./gradebooks.ts";
import type { ExerciseTexts } from "./similar-programs.ts";

export interface Page {
  readonly name: string;
  readonly text: string;
}

/** Formats a date as `21 December 2026`, in the local time zone. */
const dayOf = (moment: Date): string =>
  new Intl.DateTimeFormat("en-GB", { dateStyle: "long" }).format(moment);

/** The points, the files that were judged, and the explanations. */
function studentPage(
  name: string,
  grades: readonly Grade[],
  { title = "Paxos Lab" }: ClassReport,
  madeAt: Date,
): Document {
  const rows = grades.map((grade) => [catalogued(grade.exercise).title, pointsText(pointsIn(grade))]);
  const last = ["If something looks wrong, show this page to your instructor.", ...seedsText(grades)];
  const blocks = [
    paragraph(`${title}, ${dayOf(madeAt)}`),
    table(["Exercise", "Points"], [...rows, ["Total", pointsText(totalIn(grades))]], "points"),
    ...[...Map.groupBy(grades, keyOf).values()].map(section),
    paragraph(last.join(" "), "small"),
  ];
  return { title: name, blocks: blocks.flat() };
}

/** Equal for exercises with the same problem, such as an unreadable archive. */
function keyOf(grade: Grade): string {
  const { exercise, result } = grade;
  if (result.kind === "judged" || changesText(grade) !== "") return exercise;
  return `${problemText(grade)} ${leftoversText(grade)}`;
}

/** It does not claim that nothing was handed in, because the work may be in a file that the grader could not attribute. */
const problemText = (grade: Grade): string | null =>
  grade.result.kind === "not handed in" ? "No solution was found." : problemOf(grade);

/** What a student reads about an exercise, or about several with the same problem. */
function section(grades: readonly Grade[]): readonly Block[] {
  const grade = grades[0]!;
  const { result, note } = grade;
  const file = fileText(grade);
  const hasMarks = result.kind === "judged" || changesText(grade) !== "";
  const head = [
    heading(grades.map(({ exercise }) => catalogued(exercise).title).join(", ")),
    paragraph(hasMarks ? marksText(grade) : null, "strong"),
    paragraph(file && `File: ${file}`, "small"),
    paragraph(note),
    paragraph(leftoversText(grade)),
  ].flat();
  if (result.kind !== "judged") return [...head, ...paragraph(problemText(grade))];
  const { verdict } = result;
  const html = (): string => verdictHtml(verdict, { draw: drawnRun });
  return [...head, { kind: "code", text: () => verdictText(verdict), html }];
}

/** `index.html` for the instructor, and a page for each student. */
export function folderOfPages(report: ClassReport, given: ExerciseTexts, madeAt: Date): readonly Page[] {
  const students = byStudent(report.grades);
  const files = fileNames(students.map(([student]) => student));
  const pages = students.map(([student, grades]) => ({
    name: files.get(student)!,
    text: toHtml(studentPage(student, grades, report, madeAt)),
  }));
  return [
    { name: "index.html", text: toHtml(classPage(report, given, { day: dayOf(madeAt), files })) },
    ...pages,
  ];
}

/** The students' pages that an `index.html` of {@link folderOfPages} links to; empty for other pages. */
export function pagesLinkedIn(index: string): readonly string[] {
  if (!index.startsWith(toHtml({ title: "Grades", blocks: [] }).split("<style>")[0]!)) return [];
  const links = index.matchAll(/<th scope="row"><a href="([^"/\\]+\.html)">/g);
  return [...links].map(([, link]) => decodeURIComponent(link!)).filter((name) => !/[/\\]/.test(name));
}

/** Converts names to unique file names that are valid on all systems. */
function fileNames(students: readonly string[]): ReadonlyMap<string, string> {
  const taken = new Set(["index"]);
  return new Map(
    students.map((student) => {
      const plain =
        Array.from(student.normalize("NFKC").replace(/[^\p{L}\p{M}\p{N}.-]+/gu, "-"))
          .slice(0, 50)
          .join("")
          .replace(/^[.-]+|[.-]+$/g, "") || "student";
      const first = isDevice(plain) ? `student-${plain}` : plain;
      let name = first;
      for (let index = 2; taken.has(name.toLowerCase()); index++) name = `${first}-${index}`;
      taken.add(name.toLowerCase());
      return [student, `${name}.html`];
    }),
  );
}

/** Windows reserves these names for devices. */
const isDevice = (name: string): boolean => /^(con|prn|aux|nul|com\d|lpt\d)(\.|$)/i.test(name);

/** The pages of all students, for a zip file that the platform hands out. */
interface Feedback {
  readonly pages: readonly Page[];
  /** Sentences for the terminal. */
  readonly notes: readonly string[];
}

/**
 * Matches the prefix by which Canvas assigns an uploaded file to a submission. In `raoasha_LATE_4711_90210_acceptor.ts`, it
 * ends with the two numbers that identify the student and the file. With anonymous grading there is only one number.
 */
const canvasName = /^(?:(?:late_)?anon_[a-z0-9]+_\d+|.+?_\d+_\d+)(?=_)/i;

/**
 * A page for each student with a mark, with the names that Moodle ("Upload multiple feedback files in a zip")
 * and Canvas ("Upload Submissions") expect.
 *
 * @throws RangeError if the report is not about a download of Moodle or Canvas.
 */
export function feedback(report: ClassReport, madeAt: Date): Feedback {
  const names = displayNames(report);
  const students = byStudent(report.grades).filter(([, grades]) => grades.some(isMarked));
  // Older reports have no file names. Moodle's student names are enough without them, but Canvas's are not.
  if (
    !report.grades.some(({ download }) => download !== undefined) &&
    !students.some(([student]) => /\s/.test(student))
  ) {
    throw new RangeError(
      "--format feedback needs the file names from a Moodle or Canvas download, but this report has none. " +
        "Grade the download again, or use --format html.",
    );
  }
  const isFromCanvas = report.grades.some(({ download = "" }) => canvasName.test(download));
  const fileNameFor = isFromCanvas ? canvasFileName : moodleFileName;
  // Canvas gives the feedback file the name of the submitted one, such as acceptor.ts, so it must be plain text.
  const write = isFromCanvas ? toText : toHtml;
  const found = students.map(([student, grades]) => ({
    called: names.get(student)!,
    name: fileNameFor(grades, names.get(student)!),
    grades,
  }));
  const pages = found.flatMap(({ called, name, grades }) =>
    name === null ? [] : [{ name, text: write(studentPage(called, grades, report, madeAt)) }],
  );
  if (pages.length === 0) {
    throw new RangeError(
      "--format feedback is for Moodle and Canvas, but no student is named as in their downloads. Use --format html.",
    );
  }
  const unplaced = found.filter(({ name }) => name === null).map(({ called }) => oneLine(called));
  const upload = isFromCanvas
    ? "In Canvas, upload the file in the gradebook, in the menu of the assignment: Upload Submissions."
    : "In Moodle, upload the file in the list of submissions: Upload multiple feedback files in a zip. The assignment needs the feedback type “Feedback files”.";
  return {
    pages,
    notes: [
      upload,
      ...(unplaced.length === 0
        ? []
        : [
            `These students get no page, because none of their files has a platform ID: ${unplaced.join("; ")}.`,
          ]),
    ],
  };
}

/** Moodle splits the file name at underscores into the student's name, their number, and the submission type. */
function moodleFileName(grades: readonly Grade[], displayName: string): string | null {
  const number = platformNumber(grades, "moodle");
  const name = displayName.replace(/[^\p{L}\p{M}\p{N} .'-]+/gu, " ").trim() || "Student";
  return number === null ? null : `${name}_${number}_assignsubmission_file_feedback.html`;
}

function canvasFileName(grades: readonly Grade[]): string | null {
  const [name] = grades.flatMap(({ download = "" }) => canvasName.exec(download)?.[0] ?? []);
  return name === undefined ? null : `${name}_feedback.txt`;
}
