/** Compares a report with the submissions as they are now, without judging anything. */
import { findSubmissions, NoSuchPath } from "../intake/class.ts";
import { lastAttempts } from "../intake/read-submission.ts";
import { attemptsOf } from "./attempts.ts";
import { pointsOf } from "./grades.ts";
import type { ClassReport, SubmissionTime, SubmittedFile } from "./schema.ts";

const keyOf = (
  exercise: string,
  file: SubmittedFile | undefined,
  time: SubmissionTime | undefined,
): readonly string[] =>
  file === undefined ? [] : [JSON.stringify([exercise, file.sha256, time?.at, time?.isLate])];

/** The submissions that were added, changed or removed since the report was made. */
export async function changedSince(
  report: ClassReport,
  paths: readonly string[],
  slugs: readonly string[],
): Promise<readonly string[]> {
  const grades = report.grades.filter(({ exercise }) => slugs.includes(exercise));
  const judged = Map.groupBy(grades, ({ student, handedInAs }) => handedInAs ?? student);
  const keysOf = (student: string): readonly string[] =>
    (judged.get(student) ?? []).flatMap((grade) =>
      attemptsOf(grade).flatMap(({ file, handedIn }) => keyOf(grade.exercise, file, handedIn)),
    );
  const { submissions } = await findSubmissions(paths, { slugs }).catch((error: unknown) => {
    // The folder is empty, so all submissions have been removed.
    if (error instanceof NoSuchPath) return { submissions: [] };
    throw error;
  });
  const changed: string[] = [];
  for (const { student, parts } of submissions) {
    const read = await lastAttempts(parts, slugs);
    const hasNewFile = (judged.get(student) ?? []).some(
      (grade) =>
        pointsOf(grade) < grade.of &&
        read[slugs.indexOf(grade.exercise)]!.unused.some(
          ({ path }) => !grade.leftovers?.some(({ name }) => name === path),
        ),
    );
    const attempts = read.flatMap((last) => [last, ...(last.earlier ?? [])]);
    const now = attempts.flatMap(({ handedIn, when }) =>
      handedIn.kind === "text" ? keyOf(handedIn.exercise, handedIn.file, when) : [],
    );
    const isNewProblem = !judged.has(student) && attempts.some(({ handedIn }) => handedIn.kind === "problem");
    if (isNewProblem || hasNewFile || now.toSorted().join() !== keysOf(student).toSorted().join())
      changed.push(student);
  }
  const present = new Set(submissions.map(({ student }) => student));
  return [
    ...changed,
    ...[...judged.keys()].filter((student) => !present.has(student) && keysOf(student).length > 0),
  ];
}
