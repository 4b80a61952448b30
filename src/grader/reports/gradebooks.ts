import { catalogued, oneLine } from "../../judge/core/index.ts";
import { csvTable } from "../../platform/files/index.ts";
import {
  changesText,
  isMarked,
  marksOf,
  maximumOf,
  pointsText,
  pointsIn,
  roundPoints,
  totalIn,
  totalOf,
  byStudent,
  problemOf,
} from "../class/grades.ts";
import { displayNames } from "../class/members.ts";
import { failuresOf } from "../class/review.ts";
import type { ClassReport, Grade } from "../class/schema.ts";
import type { Platform } from "../intake/naming.ts";
import { escapeXml } from "../../text/index.ts";

/** A CSV file to import into a platform, with instructions for the instructor. */
export interface Gradebook {
  readonly text: string;
  /** Sentences for the terminal. */
  readonly notes: readonly string[];
}

/** What an upload file depends on besides the grades. */
export interface Upload {
  /** The maximum grade of the assignment in Moodle, if it is known. */
  readonly maximum?: number;
  /** The title of the one assignment that all exercises of the report belong to, as for a homework of a semester. */
  readonly assignment?: string;
  /** Whether the grades have been compared with Canvas's gradebook. */
  readonly hasGradebook?: boolean;
  /** When the file is made. */
  readonly madeAt: Date;
}

/**
 * The platform's number for a student, read from the names of exported files: `Asha
 * Rao_4711_assignsubmission_file_` (Moodle), `raoasha_LATE_4711_90210_acceptor.ts` (Canvas).
 *
 * @returns null if the name contains none.
 */
export function numberOf(student: string, platform: Platform): string | null {
  const pattern = platform === "canvas" ? /^[^_]+(?:_late)?_(\d+)(?=[_ ]|$)/i : /_(\d+)(?: \(\d+\))?$/;
  return pattern.exec(student)?.[1] ?? null;
}

/**
 * A student's platform number, from their name or else from the roster. Null if there is none, or it differs between
 * assignments.
 */
export function platformNumber(grades: readonly Grade[], platform: Platform): string | null {
  const numbers = grades.flatMap(
    ({ student, number, handedInAs = "" }) =>
      numberOf(student, platform) ?? number ?? numberOf(handedInAs, platform) ?? [],
  );
  return new Set(numbers).size === 1 ? numbers[0]! : null;
}

/** Students whom the platform cannot identify. */
export const studentsUnknownTo = (platform: Platform, report: ClassReport): readonly string[] =>
  byStudent(report.grades).flatMap(([student, grades]) =>
    platformNumber(grades, platform) === null ? [student] : [],
  );

/**
 * A gradebook for Canvas with the possible points in the first row (Canvas guide "How do I import grades in the
 * Gradebook?"). Its importer takes each column for an assignment, so there is one column if the assignment is known,
 * and otherwise one per exercise.
 *
 * An empty cell deletes the score that Canvas has. So a student who lacks a mark has no row, unless Canvas's gradebook has shown
 * that there is nothing to delete.
 */
export function canvas(report: ClassReport, { assignment, hasGradebook = false }: Upload): Gradebook {
  const columns =
    assignment === undefined
      ? report.exercises.map((slug) => exerciseColumn(report, slug))
      : [assignmentColumn(report, assignment)];
  const names = displayNames(report);
  const marked = byStudent(report.grades)
    .map(([student, grades]) => ({
      student,
      number: platformNumber(grades, "canvas"),
      cells: columns.map(({ cellOf }) => cellOf(grades)),
    }))
    .filter(({ cells }) => cells.some((points) => points !== null));
  const { rows = [], leftOut = [] } = Object.groupBy(marked, ({ cells }) =>
    hasGradebook || !cells.includes(null) ? "rows" : "leftOut",
  );
  const text = csvTable([
    ["Student", "ID", "Section", ...columns.map(({ title }) => title)],
    ["Points Possible", "", "", ...columns.map(({ maximum }) => maximum)],
    ...rows.map(({ student, number, cells }) => [
      names.get(student)!,
      number ?? "",
      "",
      ...cells.map((points) => points ?? ""),
    ]),
  ]);
  const needed = columns.map(({ title, maximum }) => `${title} ${maximum}`).join(", ");
  const notes = [
    "Canvas finds an assignment by the title of its column, and imports the points without scaling. " +
      `Give the assignments these titles and maximums: ${needed}.`,
    ...(leftOut.length === 0
      ? []
      : [
          `These students are not in the file, because an empty cell would delete a score in Canvas: ${leftOut.map(({ student }) => oneLine(names.get(student)!)).join("; ")}. ` +
            "Give Canvas's gradebook as --roster, or make a file for each exercise with --exercise.",
        ]),
  ];
  return { text, notes };
}

interface CanvasColumn {
  readonly title: string;
  readonly maximum: number;
  /** The cell of a student with these grades; null if it stays empty. */
  readonly cellOf: (grades: readonly Grade[]) => number | typeof excusedInCanvas | null;
}

const excusedInCanvas = "EX";

function exerciseColumn(report: ClassReport, slug: string): CanvasColumn {
  const only = (grades: readonly Grade[]): readonly Grade[] =>
    grades.filter((grade) => grade.exercise === slug);
  return { title: slug, maximum: maximumOf(only(report.grades)), cellOf: (grades) => sumOf(only(grades)) };
}

function assignmentColumn(report: ClassReport, title: string): CanvasColumn {
  const maximum = maximumOf(report.grades);
  return {
    title,
    maximum,
    cellOf: (grades) => (totalOf(grades).of === 0 ? excusedInCanvas : scaledSumOf(grades, maximum)),
  };
}

/**
 * A student's total, scaled to the assignment's maximum. The platform has one maximum for everybody, so the points of a
 * student who is excused from some exercises are scaled up.
 */
function scaledSumOf(grades: readonly Grade[], maximum: number): number | null {
  const points = sumOf(grades);
  return points === null ? null : roundPoints((points / totalOf(grades).of) * maximum);
}

/**
 * Uploaded instead of 0, which some versions of Moodle skip. It is the smallest grade that Moodle stores, and displays as
 * 0.00.
 */
const almostZero = 0.00001;

/**
 * Moodle's grading worksheet for one assignment ("Upload grading worksheet").
 *
 * The importer copies the number in "Grade" regardless of the maximum in the file, and skips numbers above the
 * assignment's maximum. It also skips students whose grade was changed after "Last modified (grade)" and, in some
 * versions, grades of 0.
 */
export function moodle(report: ClassReport, { maximum, madeAt }: Upload): Gradebook {
  const names = displayNames(report);
  const students = byStudent(report.grades);
  const judgedOf = maximumOf(report.grades);
  const maxGrade = maximum ?? judgedOf;
  const capped: string[] = [];
  const rows = students.flatMap(([student, grades]) => {
    const scaled = scaledSumOf(grades, maxGrade);
    if (scaled === null) return [];
    if (scaled > maxGrade) capped.push(`${oneLine(names.get(student)!)} (${scaled})`);
    const number = platformNumber(grades, "moodle");
    const grade = scaled === 0 ? almostZero : Math.min(maxGrade, scaled);
    return [
      [
        number === null ? "" : `Participant ${number}`,
        names.get(student)!,
        grade.toString(),
        maxGrade,
        madeAt.toISOString(),
        commentOn(grades),
      ],
    ];
  });
  const header = [
    "Identifier",
    "Full name",
    "Grade",
    "Maximum grade",
    "Last modified (grade)",
    "Feedback comments",
  ];
  const scale =
    maximum === undefined
      ? `Moodle imports the points without scaling, so give the assignment the maximum grade ${maxGrade}. ` +
        `They are scaled only if Moodle's grading worksheet is given and has a column "Maximum grade".`
      : `The grades are on the scale of Moodle's worksheet: ${judgedOf} points correspond to ${maxGrade}.`;
  const notes = [
    ...(maximum === judgedOf || students.length === 0 ? [] : [scale]),
    ...(capped.length === 0
      ? []
      : [
          `Moodle rejects grades above the maximum, so these are capped at ${maxGrade}: ${capped.join("; ")}.`,
        ]),
    "When you upload the file, tick “Allow updating records that have been modified more recently in Moodle " +
      "than in the spreadsheet”. Otherwise, Moodle keeps a grade that has changed there since the file was made. " +
      "If anybody has entered grades by hand, first grade again with a fresh worksheet, so that theirs are kept.",
  ];
  return { text: csvTable([header, ...rows]), notes };
}

/** The points of each exercise, as HTML, which Moodle shows beside the grade. */
function commentOn(grades: readonly Grade[]): string {
  const each = grades.map((grade) => {
    const changes = changesText(grade);
    const points = isMarked(grade) ? pointsText(pointsIn(grade)) : "no solution was found";
    const summary = `${catalogued(grade.exercise).title}: ${points}`;
    return changes === "" ? summary : `${summary}, changed: ${changes}`;
  });
  const marked = grades.filter(isMarked);
  const problems = new Set(marked.map(problemOf).filter((problem) => problem !== null));
  return [`Total: ${pointsText(totalIn(grades))}`, ...each, ...problems]
    .map((line) => escapeXml(line).replaceAll(afterSemicolon, "&#43;"))
    .join("<br>");
}

/**
 * Matches a plus sign after a semicolon. Some spreadsheet programs start a new cell at a semicolon and would read the plus as
 * a formula, so it is written as an HTML entity, which Moodle still displays as a plus.
 */
const afterSemicolon = /(?<=;\s*)\+/g;

/** A student's total points, or null if nothing was handed in, every exercise is excused, or the grader failed. */
function sumOf(grades: readonly Grade[]): number | null {
  const marked = grades.filter((grade) => isMarked(grade) && marksOf(grade).of > 0);
  const isOpen = grades.some((grade) => grade.result.kind === "not judged" && failuresOf(grade).length > 0);
  return marked.length === 0 || isOpen ? null : totalOf(marked).points;
}
