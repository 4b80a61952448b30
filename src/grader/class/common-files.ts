/** Recognises files such as a declaration, which most of a class hands in beside their solutions. */
import { basename } from "node:path";
import { isArchive, isSubmissionFile, isWebPage, solutionNameOf, uploadedName } from "../intake/naming.ts";
import { hasEvidence } from "./attempts.ts";
import { namesText } from "./members.ts";
import type { ClassReport, Grade, Leftover } from "./schema.ts";

/** Two students may agree on a name by chance. */
const minStudents = 3;

/** The name without a folder, a platform's prefix or the number of a copy. */
const plainName = (path: string): string =>
  uploadedName(basename(path))
    .normalize("NFC")
    .replace(/(?: ?\(\d+\))?(?:-\d+)?(?=\.\w+$)/, "");

const keyOf = (path: string): string => plainName(path).toLowerCase();

/** Sets `isCommon` afresh on every leftover, because a shard has seen only part of the class. */
export function withCommonFiles(grades: readonly Grade[]): readonly Grade[] {
  const byExercise = Map.groupBy(grades, ({ exercise }) => exercise);
  const common = new Map([...byExercise].map(([exercise, rows]) => [exercise, commonNames(rows)]));
  const solvers = new Set(grades.filter(isJudged).map(({ student }) => student));
  return grades.map((grade) => {
    const leftovers = grade.leftovers?.map(({ isCommon: _earlier, ...leftover }): Leftover => {
      const { kind, name } = leftover;
      const mayBeSolution =
        !solvers.has(grade.student) || (!isJudged(grade) && (isSubmissionFile(name) || isWebPage(name)));
      const isCommon = kind === "file" && !mayBeSolution && common.get(grade.exercise)!.has(keyOf(name));
      return { ...leftover, ...(isCommon && { isCommon }) };
    });
    return { ...grade, ...(leftovers && { leftovers }) };
  });
}

const isJudged = ({ result }: Grade): boolean => result.kind === "judged";

/** A file counts only beside a solution, so that a name which most students have given to their solution is still flagged. */
function commonNames(grades: readonly Grade[]): ReadonlySet<string> {
  const solutions = new Set(grades.flatMap(({ file }) => (file === undefined ? [] : keyOf(file.path))));
  const names = grades
    .filter(isJudged)
    .flatMap(({ leftovers = [] }) => [...new Set(leftovers.map(({ name }) => keyOf(name)))])
    .filter((name) => !solutions.has(name) && solutionNameOf(name) === null && !isArchive(name));
  const needed = Math.max(minStudents, (grades.filter(hasEvidence).length + 1) / 2);
  const counts = Map.groupBy(names, (name) => name);
  return new Set(names.filter((name) => counts.get(name)!.length >= needed));
}

/** One note for the instructor, or none if there are no common files. */
export function commonFilesNote({ grades }: ClassReport): readonly string[] {
  const common = grades.flatMap(({ leftovers = [] }) => leftovers.filter(({ isCommon }) => isCommon));
  const names = [...new Map(common.map(({ name }) => [keyOf(name), plainName(name)])).values()];
  if (names.length === 0) return [];
  const unsolved = grades.filter(
    (grade) => !isJudged(grade) && grade.leftovers?.some(({ isCommon }) => isCommon),
  );
  const students = namesText([...new Set(unsolved.map(({ student }) => student))]);
  const caveat =
    students === ""
      ? ""
      : ` If they can contain code, read those of these students, who lack a solution: ${students}.`;
  return [`Most students also handed in these files, which were not graded: ${namesText(names)}.${caveat}`];
}
