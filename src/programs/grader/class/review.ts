/** Decides which grades the instructor has to review. The course's rules, if any, must have been applied to them. */
import { attemptsOf } from "./attempts.ts";
import { marksOf, roundPoints } from "./grades.ts";
import type { ClassReport, Grade } from "./schema.ts";

const isSettled = ({ marks }: Grade): boolean => marks?.of === 0 || marks?.decision !== undefined;

/** A bonus or another addition does not make up for points that the student should have had anyway. */
function hasLostPoints(grade: Grade): boolean {
  const { judged, changes, of } = marksOf(grade);
  return roundPoints(changes.reduce((sum, { points }) => sum + Math.min(0, points), judged)) < of;
}

/** Any leftover could explain lost points. A rival or a draft casts doubt on full points too. */
export function hasOpenLeftovers(grade: Grade): boolean {
  const { leftovers = [], result } = grade;
  if (isSettled(grade) || grade.isUnassigned) return false;
  return leftovers.some(({ kind, name }) => {
    if (kind === "rival" || kind === "draft") return true;
    const isListedAlready = result.kind === "not readable" && result.sentence.includes(name);
    return kind !== "version" && !isListedAlready && hasLostPoints(grade);
  });
}

/** The errors with which the grader has failed on a grade, unless its points no longer depend on a verdict. */
export function failuresOf(grade: Grade): readonly string[] {
  if (grade.marks?.of === 0 || grade.marks?.decision === "set") return [];
  return attemptsOf(grade).flatMap(({ result }) => (result.kind === "not judged" ? result.sentence : []));
}

/** Files without a known student, unreadable submissions, and doubtful verdicts. */
export function problemsToReview({ grades, leftOut = [] }: ClassReport): readonly string[] {
  const problems = grades
    .filter((grade) => !isSettled(grade))
    .flatMap((grade) =>
      (hasLostPoints(grade) ? attemptsOf(grade) : [grade]).flatMap(({ result, doubt }) => {
        if (result.kind === "not readable") return `${grade.student}: ${result.sentence}`;
        return doubt === undefined ? [] : `${grade.student}, ${grade.exercise}: ${doubt}`;
      }),
    );
  return [...leftOut.map(({ path, because }) => `${path}: ${because}`), ...new Set(problems)];
}
