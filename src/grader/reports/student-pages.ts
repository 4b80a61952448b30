/** The page that explains a student's grade, and the folder of such pages for a class. */
import { catalogued, verdictHtml, verdictText } from "../../judge/core/index.ts";
import { drawnRun } from "../../tools/verify/index.ts";
import {
  changesText,
  fileText,
  leftoversText,
  marksText,
  pointsIn,
  pointsText,
  problemOf,
  totalIn,
  byStudent,
  seedsText,
  shownVerdict,
} from "../class/grades.ts";
import type { ClassReport, Grade } from "../class/schema.ts";
import { classPage } from "./class-page.ts";
import { heading, paragraph, table, toHtml, type Block, type Document } from "./document.ts";
import type { ExerciseTexts } from "./similar-programs.ts";

export interface Page {
  readonly name: string;
  readonly text: string;
}

/** Formats a date as `21 December 2026`, in the local time zone. */
const dayOf = (moment: Date): string =>
  new Intl.DateTimeFormat("en-GB", { dateStyle: "long" }).format(moment);

/** The points, the files that were judged, and the explanations. */
export function studentPage(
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
  const verdict = shownVerdict(result.verdict, grade);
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
