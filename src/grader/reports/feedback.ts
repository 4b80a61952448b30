/** The feedback files that Moodle and Canvas distribute, under the names that their importers expect. */
import { oneLine } from "../../judge/core/index.ts";
import { attemptsOf } from "../class/attempts.ts";
import { byStudent, isMarked, withMissing } from "../class/grades.ts";
import { displayNames } from "../class/members.ts";
import { normalizedName } from "../class/names.ts";
import { withoutNumber } from "../class/roster.ts";
import type { ClassReport, Grade } from "../class/schema.ts";
import { ownerOf, platformOf } from "../intake/naming.ts";
import { paragraph, toHtml, toText, type Document } from "./document.ts";
import { numberOf, platformNumber } from "./gradebooks.ts";
import { studentPage, type Page } from "./student-pages.ts";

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

/** Canvas attaches feedback to an uploaded file, so it accepts none for a text entry. */
export const acceptsCanvasFeedback = ({ download = "" }: Grade): boolean => canvasName.test(download);

/**
 * A page for each student or group with a mark, with the names that Moodle ("Upload multiple feedback files in a zip")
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
  const isFromCanvas = report.grades.some(({ download = "" }) => platformOf(download) === "canvas");
  const groups = isFromCanvas ? canvasGroups(report) : moodleGroups(report);
  const isInGroup = (grade: Grade): boolean => attemptsOf(grade).some(({ group = "" }) => groups.has(group));
  const fileNameFor = (grades: readonly Grade[], name: string): string | null => {
    if (isFromCanvas) return canvasFileName(grades);
    // In a group assignment, Moodle would take a participant's number for that of a group.
    return groups.size > 0 && !grades.some(({ download }) => download)
      ? null
      : moodleFileName(platformNumber(grades, "moodle"), name);
  };
  // Canvas gives the feedback file the name of the submitted one, such as acceptor.ts, so it must be plain text.
  const write = isFromCanvas ? toText : toHtml;
  const found = students
    .filter(([, grades]) => !grades.some(isInGroup))
    .map(([student, grades]) => ({
      called: names.get(student)!,
      name: fileNameFor(grades, names.get(student)!),
      grades,
    }));
  const pages = found.flatMap(({ called, name, grades }) =>
    name === null ? [] : [{ name, text: write(studentPage(called, grades, report, madeAt)) }],
  );
  const shared = Map.groupBy(report.grades.flatMap(groupGradesIn), ({ student }) => student);
  for (const [group, name] of groups)
    pages.push({ name, text: write(groupPage(group, shared.get(group)!, report, madeAt)) });
  if (pages.length === 0) {
    throw new RangeError(
      isFromCanvas
        ? "Canvas accepts feedback only for uploaded files, and this report has none. Use --format html."
        : "--format feedback is for Moodle and Canvas, but no student is named as in their downloads. Use --format html.",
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
            `These students get no page in this file, because they did not upload a file to the platform themselves: ${unplaced.join("; ")}.`,
          ]),
    ],
  };
}

const groupsIn = (grades: readonly Grade[]): readonly string[] =>
  grades.flatMap(attemptsOf).flatMap(({ group }) => group ?? []);

/** The file name for each group. Moodle looks up the group's ID (`mod/assign/feedback/file/importziplib.php`). */
function moodleGroups({ grades }: ClassReport): ReadonlyMap<string, string> {
  // One participant's folder, which the instructor has credited to several students, is not a group in Moodle.
  const participants = new Set(grades.map(({ student }) => normalizedName(student.replace(/ \(\d+\)$/, ""))));
  return new Map(
    groupsIn(grades).flatMap((group) => {
      const name = moodleFileName(numberOf(group, "moodle"), withoutNumber(group));
      return name === null || participants.has(normalizedName(group)) ? [] : [[group, name]];
    }),
  );
}

/** The file name for each group. Canvas passes the uploader's feedback on to all members (`generate_comments_from_files`). */
function canvasGroups({ grades }: ClassReport): ReadonlyMap<string, string> {
  const groups = new Set(groupsIn(grades));
  const files = grades
    .filter(acceptsCanvasFeedback)
    .map((grade) => [ownerOf(grade.download!).student, canvasFileName([grade])!] as const);
  return new Map(files.filter(([owner]) => groups.has(owner)));
}

/** Every member reads a group's page, so this keeps nothing that concerns only one of them, such as an extension or an email. */
function groupGradesIn(grade: Grade): readonly Grade[] {
  const { exercise, of } = grade;
  return attemptsOf(grade).flatMap(({ group, result, file, note }) =>
    group === undefined
      ? []
      : { student: group, exercise, of, result, ...(file && { file }), ...(note !== undefined && { note }) },
  );
}

/** @param grades the group's grades, once for each member. */
function groupPage(group: string, grades: readonly Grade[], report: ClassReport, madeAt: Date): Document {
  const shared = report.exercises.flatMap((slug) => grades.find(({ exercise }) => exercise === slug) ?? []);
  const all = withMissing(report.exercises, shared, [group], report.grades);
  const { title, blocks } = studentPage(withoutNumber(group), all, report, madeAt);
  const scope = paragraph(
    "These are the points that the checks gave your group. Your own grade, after the course's rules, is in the gradebook.",
  );
  return { title, blocks: [...scope, ...blocks] };
}

/** Moodle splits the file name at underscores into the student's name, their number, and the submission type. */
function moodleFileName(number: string | null, displayName: string): string | null {
  const name = displayName.replace(/[^\p{L}\p{M}\p{N} .'-]+/gu, " ").trim() || "Student";
  return number === null ? null : `${name}_${number}_assignsubmission_file_feedback.html`;
}

function canvasFileName(grades: readonly Grade[]): string | null {
  const [name] = grades.flatMap(({ download = "" }) => canvasName.exec(download)?.[0] ?? []);
  return name === undefined ? null : `${name}_feedback.txt`;
}
