/**
 * Collects the items that need review after `paxoslab grade`, where the roster and the course file are both optional.
 */
import { marksOf } from "../class/grades.ts";
import { withDisplayNames } from "../class/members.ts";
import { isHeldBack } from "../class/owners.ts";
import type { ClassReport } from "../class/schema.ts";
import { spansAssignments, type RosteredReport } from "../class/with-roster.ts";
import type { Course } from "./course.ts";
import {
  doubtsAboutOwners,
  doubtsAboutTables,
  doubtsAboutTimes,
  type Doubt,
  type InputPaths,
} from "./doubts.ts";
import { doubtsAboutGrades, doubtsAboutPoints } from "./grade-doubts.ts";
import { createLatenessCalculator } from "./late.ts";

/** @param report with the roster and the course applied. */
export function doubtsAboutClass(
  report: ClassReport,
  rostered: RosteredReport | null,
  course: Course | null,
  paths: InputPaths,
): readonly Doubt[] {
  const counted = report.grades.filter((grade) => marksOf(grade).of > 0);
  const ofGrades = [
    ...(course === null ? [] : doubtsAboutPoints(withDisplayNames(report).grades, course)),
    ...doubtsAboutGrades(report.grades, paths),
  ];
  // The roster's times do not apply to a joined report.
  const forTimes = spansAssignments(report)
    ? { ...paths, roster: "the roster with which you grade each homework" }
    : paths;
  if (rostered === null)
    return course === null ? ofGrades : [...doubtsAboutTimes(counted, course, forTimes, []), ...ofGrades];
  const { roster, rows, accounts, unmatched } = rostered;
  const keys = new Set(counted.map(({ student, exercise }) => `${student}\n${exercise}`));
  const counts = (student: string | undefined, exercise: string): boolean =>
    keys.has(`${student}\n${exercise}`);
  const work = rostered.work.filter(({ member }) =>
    report.exercises.some((slug) => counts(rows.get(member), slug)),
  );
  const submitted = work.flatMap(({ member, entries }) =>
    entries
      .flatMap(({ grades }) => grades.filter(({ exercise }) => counts(rows.get(member), exercise)))
      .map((grade) => ({ ...grade, student: roster.label(member) })),
  );
  const uploaded = unmatched.flatMap(({ account, grades }) => (isHeldBack(account) ? [] : grades));
  // A student who is merely missing from the roster gets only a warning, unless the work could be that of a member without any.
  const hasIdleMember = work.some(({ entries }) => entries.length === 0);
  const open = accounts.filter(
    (account) => hasIdleMember || account.match.basis !== "unknown" || isHeldBack(account),
  );
  const daysLate = createLatenessCalculator(course, report.exercises, roster.members);
  return [
    ...doubtsAboutOwners(open, { ...rostered, work }, roster, paths),
    ...doubtsAboutTables({ ...rostered, work }, roster, paths, daysLate),
    ...(course === null
      ? []
      : doubtsAboutTimes([...submitted, ...uploaded], course, forTimes, roster.members)),
    ...ofGrades,
  ];
}
