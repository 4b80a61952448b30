/** A student may hand in an exercise several times. A grade holds the attempt that counts, and keeps the others. */
import type { Attempt, Grade } from "./schema.ts";

export const isHandedIn = ({ result }: Pick<Grade, "result">): boolean => result.kind !== "not handed in";

/** Whether the student has handed in a solution, or something that may be one. */
export const hasEvidence = (grade: Grade): boolean => isHandedIn(grade) || grade.leftovers !== undefined;

/** Separates the fields about the student and the exercise from those of the attempt that counts. */
function split(grade: Grade): readonly [Omit<Grade, keyof Attempt>, Attempt] {
  const { student, name, number, email, isUnassigned, exercise, of, download, ...rest } = grade;
  const { marks: _marks, others: _others, leftovers, extendedTo, foreignGrade, ...attempt } = rest;
  const optional = Object.entries({
    name,
    number,
    email,
    isUnassigned,
    download,
    leftovers,
    extendedTo,
    foreignGrade,
  });
  return [
    { student, exercise, of, ...Object.fromEntries(optional.filter(([, value]) => value !== undefined)) },
    attempt,
  ];
}

/** All attempts of a grade, starting with the one that counts. */
export const attemptsOf = (grade: Grade): readonly Attempt[] => [split(grade)[1], ...(grade.others ?? [])];

/** Replaces the attempts of a grade. The first one counts, and the grade's `marks` are dropped. */
export const withAttempts = (grade: Grade, [first, ...others]: readonly Attempt[]): Grade => ({
  ...split(grade)[0],
  ...first!,
  ...(others.length > 0 && { others }),
});
