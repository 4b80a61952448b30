/** The instructor's report on a class: the points, the hardest checks, and the items to review. */
import { catalogued } from "../../judge/core/index.ts";
import { formatCount } from "../../text/index.ts";
import {
  changesText,
  marksOf,
  pointsIn,
  pointsText,
  timeText,
  totalIn,
  byStudent,
  gradingText,
  leftoversText,
  problemOf,
  seedsOf,
} from "../class/grades.ts";
import { hasOpenLeftovers, isOpenToReview } from "../class/review.ts";
import type { ClassReport, Grade } from "../class/schema.ts";
import { heading, list, paragraph, table, type Block, type Document, type Row } from "./document.ts";
import { similarPrograms, type ExerciseTexts } from "./similar-programs.ts";

/** What the HTML version adds. The Markdown version has no date, so that the same grades give the same text. */
interface InFolder {
  readonly day: string;
  /** The file of each student's page. */
  readonly files: ReadonlyMap<string, string>;
}

export function classPage(report: ClassReport, given: ExerciseTexts, folder?: InFolder): Document {
  const { exercises, title, notes = [] } = report;
  const rows = byStudent(report.grades).map(([student, grades]): Row => {
    const file = folder?.files.get(student);
    return [
      { text: student, ...(file !== undefined && { link: encodeURIComponent(file) }) },
      ...exercises.map((slug) => pointsCell(grades.findLast(({ exercise }) => exercise === slug))),
      String(totalIn(grades)?.points ?? "–"),
    ];
  });
  const count = formatCount(rows.length, "student");
  const blocks = [
    paragraph([title, count, folder?.day].filter(Boolean).join(", ")),
    table(["student", ...exercises, "points"], rows, "points"),
    paragraph(
      "–: no solution was found. *: the checks could not be run; the reason is given below.",
      "small",
    ),
    list(notes),
    ...changeSections(report),
    ...exercises.flatMap((slug) => exerciseSections(summaryOf(slug, report))),
    similarPrograms(report, given, folder !== undefined),
    ...detailSections(report),
    paragraph(gradingText(report), "small"),
  ];
  return { title: "Grades", blocks: blocks.flat() };
}

function pointsCell(grade: Grade | undefined): Row[number] {
  const text = pointsText(pointsIn(grade));
  const problem = grade === undefined || grade.result.kind === "not handed in" ? null : problemOf(grade);
  return problem === null ? text : { text: `${text} *`, tooltip: problem };
}

type Sections = readonly (readonly Block[])[];

/** A titled table, or nothing if there is neither a row nor a note. */
const section = (
  title: string,
  head: readonly string[],
  rows: readonly Row[],
  note?: string,
): readonly Block[] =>
  rows.length === 0 && note === undefined
    ? []
    : [...heading(title), ...table(head, rows), ...paragraph(note)];

/** The changes made by the course's rules, and the differences from an earlier grading. */
function changeSections({ grades, compared }: ClassReport): Sections {
  const { seed = 0, differences = [], note } = compared ?? {};
  const nobody = compared !== undefined && differences.length === 0 ? "No points differ." : undefined;
  const adjusted = grades.filter((grade) => marksOf(grade).changes.length > 0).map(changeLines);
  const regraded = differences.map((difference) => [
    difference.student,
    difference.exercise,
    ...[difference.before, difference.after].map(pointsText),
    difference.because ?? "",
  ]);
  return [
    section("Adjustments and penalties", ["student", "exercise", "judged", "changed", "points"], adjusted),
    section(
      `Changed since the grading with seed ${seed}`,
      ["student", "exercise", "old", "new", "why"],
      regraded,
      note ?? nobody,
    ),
  ];
}

function changeLines(grade: Grade): readonly string[] {
  const { judged, points, of } = marksOf(grade);
  return [grade.student, grade.exercise, `${judged} of ${of}`, changesText(grade), `${points} of ${of}`];
}

function exerciseSections(summary: ExerciseSummary): Sections {
  const { exercise, of, passed, notHandedIn, meanPoints, distribution, cases, mistakes } = summary;
  const bands = bandsOf(distribution, of);
  const largest = Math.max(1, ...bands.map(({ students }) => students));
  const spread = bands.map(({ points, students }) => [
    points,
    { text: `${students}`, share: students / largest },
  ]);
  const hard = cases.map((check) => [
    check.name,
    { text: `${check.passed} of ${check.judged}`, share: check.passed / check.judged },
  ]);
  const wrong = mistakes.map(({ name, students }) => [name, `${students.length}`, students.join(", ")]);
  return [
    heading(catalogued(exercise).title),
    paragraph(
      `${passed} of ${summary.students} have all ${of} points, and ${notHandedIn} submitted nothing. Those who submitted average ${meanPoints.toFixed(1)} points.`,
    ),
    table(["points", "students"], spread, "bars"),
    table(["check, hardest first", "passed, of those who ran it"], hard, "bars"),
    table(["behaves like a solution that …", "how many", "students"], wrong),
  ];
}

interface Band {
  /** `3`, `4 to 7`, `all 36`. */
  readonly points: string;
  readonly students: number;
}

/** The largest number of bands, without the one for full marks. */
const maxBands = 10;

/** Groups students by points into bands of equal width, with a separate band for full marks. */
export function bandsOf(distribution: readonly number[], all = distribution.length - 1): readonly Band[] {
  const of = distribution.length - 1;
  const width = Math.ceil(of / maxBands);
  const bands: Band[] = [];
  for (let from = 0; from < of; from += width) {
    const last = Math.min(from + width, of) - 1;
    const students = distribution.slice(from, last + 1).reduce((sum, count) => sum + count, 0);
    bands.push({ points: from === last ? `${from}` : `${from} to ${last}`, students });
  }
  return [...bands, { points: `all ${all}`, students: distribution[of] ?? 0 }];
}

/** The items to review, and the details needed to handle a complaint. */
function detailSections(report: ClassReport): Sections {
  const { exercises, grades, leftOut = [] } = report;
  const guessed = grades.flatMap(({ student, note }) => (note === undefined ? [] : [[student, note]]));
  const files = grades.flatMap(({ file, ...grade }) =>
    file
      ? [[grade.student, grade.exercise, file.path, `${file.size}`, file.sha256, timeText(grade) ?? "–"]]
      : [],
  );
  const seeds = byStudent(grades).flatMap(([student, own]) => {
    const studentSeeds = seedsOf(own);
    return Object.keys(studentSeeds).length > 0
      ? [[student, ...exercises.map((slug) => `${studentSeeds[slug] ?? "–"}`)]]
      : [];
  });
  const unread = [
    ...leftOut.map(({ path, because }) => [path, because]),
    ...grades.flatMap(({ student, file, doubt }) =>
      doubt === undefined ? [] : [[`${student}: ${file?.path}`, doubt]],
    ),
    ...grades
      .filter(hasOpenLeftovers)
      .map((grade) => [`${grade.student}: ${grade.exercise}`, leftoversText(grade)!]),
    ...grades
      .filter(isOpenToReview)
      .flatMap(({ student, exercise, marks }) =>
        marks?.disagreement === undefined ? [] : [[`${student}: ${exercise}`, marks.disagreement]],
      ),
  ];
  return [
    section("Submissions without points", ["student", "exercise", "problem"], problemRows(grades)),
    section("Files to review", ["file", "because"], unread),
    section("Files identified by guessing", ["student", "how"], guessed),
    section("Judged files", ["student", "exercise", "file", "bytes", "SHA-256", "handed in"], files),
    section("Seeds", ["student", ...exercises], seeds),
  ];
}

/** Exercises that could not be judged: one row per student and reason. */
function problemRows(grades: readonly Grade[]): readonly (readonly string[])[] {
  const found = grades.flatMap((grade) => {
    const problem = grade.result.kind === "not handed in" ? null : problemOf(grade);
    return problem === null ? [] : [{ ...grade, problem }];
  });
  const rows = Map.groupBy(found, ({ student, problem }) => JSON.stringify([student, problem]));
  return [...rows.values()].map((group) => [
    group[0]!.student,
    group.map(({ exercise }) => exercise).join(", "),
    group[0]!.problem,
  ]);
}

/** The results of a class in one exercise. */
interface ExerciseSummary {
  readonly exercise: string;
  readonly students: number;
  readonly of: number;
  /** The number of students with all points. */
  readonly passed: number;
  readonly notHandedIn: number;
  /** The mean of the students with a submission. */
  readonly meanPoints: number;
  /** Among students who submitted, the number with 0, 1, 2, … whole points. The last entry counts full marks. */
  readonly distribution: readonly number[];
  /** Hardest first. */
  readonly cases: readonly { readonly name: string; readonly passed: number; readonly judged: number }[];
  /** Known mistakes that submissions behave like, most frequent first. */
  readonly mistakes: readonly { readonly name: string; readonly students: readonly string[] }[];
}

export function summaryOf(exercise: string, report: ClassReport): ExerciseSummary {
  const grades = report.grades.filter((grade) => grade.exercise === exercise);
  const handedIn = grades.filter(({ result }) => result.kind !== "not handed in");
  const of = Math.max(0, ...grades.map((grade) => marksOf(grade).of));
  const points = handedIn.map((grade) => marksOf(grade).points);
  // An exercise may be worth 12.5 points.
  const last = Math.ceil(of);
  return {
    exercise,
    students: grades.length,
    of,
    passed: points.filter((score) => of > 0 && score >= of).length,
    notHandedIn: grades.length - handedIn.length,
    meanPoints: points.length === 0 ? 0 : points.reduce((sum, score) => sum + score, 0) / points.length,
    distribution: Array.from(
      { length: last + 1 },
      (_, index) => points.filter((score) => (score >= of ? last : Math.floor(score)) === index).length,
    ),
    cases: casesOf(handedIn),
    mistakes: mistakesOf(handedIn),
  };
}

function casesOf(grades: readonly Grade[]): ExerciseSummary["cases"] {
  const all = grades.flatMap(({ result }) => (result.kind === "judged" ? result.verdict.cases : []));
  // A stage that a project never reached says nothing about how hard it is.
  const run = all.filter(({ outcome }) => outcome.kind !== "not run");
  return [...Map.groupBy(run, ({ name }) => name)]
    .map(([name, results]) => ({
      name,
      passed: results.filter(({ outcome }) => outcome.kind === "passed").length,
      judged: results.length,
    }))
    .sort((a, b) => a.passed / a.judged - b.passed / b.judged);
}

function mistakesOf(grades: readonly Grade[]): ExerciseSummary["mistakes"] {
  return [
    ...Map.groupBy(grades, ({ result }) => (result.kind === "judged" ? result.verdict.behavesLike : null)),
  ]
    .flatMap(([name, group]) =>
      name === null ? [] : { name, students: group.map(({ student }) => student) },
    )
    .sort((a, b) => b.students.length - a.students.length || (a.name < b.name ? -1 : 1));
}
