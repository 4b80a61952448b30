/** Judges untrusted submissions in a sandbox, so that they can neither deceive the judge nor access anything else. */
export { comparedWith } from "./class/compare.ts";
export { oneLine } from "../judge/core/index.ts";
export { gradeClass, listStudents, type ClassOptions } from "./class/grade-class.ts";
export { isMarked, marksOf, pointsText, pointsOf, withoutUnsubmitted } from "./class/grades.ts";
export { problemsToReview } from "./class/review.ts";
export { withDisplayNames } from "./class/members.ts";
export { changedSince } from "./class/unjudged.ts";
export { withRoster, type RosteredReport } from "./class/with-roster.ts";
export { correctionsFile } from "./class/work.ts";
export { commonFilesNote } from "./class/common-files.ts";
export { requireAllShards } from "./class/shards.ts";
export { mergeReports } from "./class/people.ts";
export { memberOf, readRoster, type Member } from "./class/roster.ts";
export { parseReport, type ClassReport, type Grade, type Result } from "./class/schema.ts";
export { isProtectedSeed, randomClassSeed } from "./class/seeds.ts";
export { VerdictFile, VerdictsNotWritten } from "./class/verdict-file.ts";
export { addExercises } from "./course/own-exercises.ts";
export { withIssuedVerdicts } from "./course/issued.ts";
export { applyScales } from "./course/scale.ts";
export { stubWarning } from "./course/stub-points.ts";
export { type Course, type Homework, exercisesIn, readCourse } from "./course/course.ts";
export { Semester, type GradedHomework } from "./course/semester.ts";
export { doubtsAboutClass } from "./course/class-doubts.ts";
export { Deadline } from "./course/deadline.ts";
export type { Doubt } from "./course/doubts.ts";
export { doubtsAboutFailures, doubtsAboutWithdrawn } from "./course/grade-doubts.ts";
export { withCourse } from "./course/with-course.ts";
export { Graders, type Graded, type Submission } from "./graders.ts";
export { findSubmissions, NoSuchPath } from "./intake/class.ts";
export { otherExerciseText } from "./intake/hand-in.ts";
export { isArchive, solutionNameOf } from "./intake/naming.ts";
export { readParts } from "./intake/read-submission.ts";
export {
  checkRequirements,
  type Requirement,
  isStrong,
  strongestIsolation,
  type Isolation,
} from "./isolation.ts";
export { SandboxError } from "../judge/submission/answers.ts";
export { defaultLimits, type Limits } from "../judge/submission/limits.ts";
export { studentsUnknownTo, type Upload } from "./reports/gradebooks.ts";
export { classroom50Needs, type Classroom50Context } from "./reports/platforms.ts";
export { render, type Rendered } from "./reports/format.ts";
export { formats, type Format } from "./reports/formats.ts";
export { acceptsCanvasFeedback } from "./reports/feedback.ts";
export { pagesLinkedIn, type Page } from "./reports/student-pages.ts";
export { openForeignGrades, rowsWithGrades, withForeignGrades } from "./class/foreign-grades.ts";
