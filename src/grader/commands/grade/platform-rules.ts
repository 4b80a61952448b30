/** Applies a course's rules on platforms that grade one submission at a time, and lists those that cannot apply there. */
import { existsSync } from "node:fs";
import { dirname, join, resolve } from "node:path";
import * as v from "valibot";
import { isTime } from "../../course/times.ts";
import { Deadline, oneLine, type ClassReport, type Course, type Format } from "../../index.ts";
import type { BundledCourse } from "./bundled-course.ts";
import { warn } from "../../../platform/command/index.ts";
import { readUserFile } from "./course.ts";
import type { GradeFlags } from "./deliver.ts";

/**
 * Describes each rule of the course that the platform cannot apply, and what the instructor can do instead.
 *
 * @param graded the exercises that the bundle grades; empty for all.
 */
export function rulesNotApplied(
  platform: NonNullable<GradeFlags["init"]>,
  { course, personalKeys }: BundledCourse,
  graded: readonly string[],
): readonly string[] {
  const hasDeadline = [...course.deadlines.keys()].some(
    (slug) => graded.length === 0 || graded.includes(slug),
  );
  const free = course.late?.free ?? 0;
  const personal = (keys: readonly string[]): string =>
    `The entries of ${keys.map((key) => `"${key}"`).join(", ")} name students, so the bundle omits them.`;
  const byHand = personalKeys.filter((key) => key !== "extensions");
  const rules: readonly (readonly [applies: boolean, sentence: string])[] =
    platform === "gradescope"
      ? [
          [
            personalKeys.includes("extensions"),
            `${personal(["extensions"])} Grant the extensions in Gradescope, whose due date for a student the autograder reads.`,
          ],
          [byHand.length > 0, `${personal(byHand)} ${gradeExport}`],
          [
            hasDeadline && free > 0,
            `Gradescope cannot count free late days across assignments, so each assignment grants all of them. ${gradeExport}`,
          ],
          [
            !hasDeadline && course.late !== null,
            '"late" has no effect, because the graded exercises have no deadline. Add "deadline" to the course file.',
          ],
        ]
      : [
          [
            personalKeys.length > 0,
            `${personal(personalKeys)} To apply them to a folder of submissions that the workflow has graded, download its artifact and run: paxoslab grade --from grades.json --course course.yaml`,
          ],
          [
            hasDeadline || course.late !== null,
            "A push has no submission time, so deadlines and late rules do not apply to a student's repository. " +
              "For final grades, collect the submissions and their times, and use paxoslab semester.",
          ],
        ];
  return rules.flatMap(([applies, message]) => (applies ? [message] : []));
}

const gradeExport = "For final grades, export the submissions and grade them with paxoslab semester.";

const time = v.pipe(
  v.string(),
  v.check((text) => isTime(text), "Invalid time"),
);
const assignment = v.nullish(v.object({ due_date: v.nullish(time) }));

/**
 * The format is documented at gradescope-autograders.readthedocs.io, under "Submission Metadata". The `assignment` of each
 * user holds that user's due date, including any extension, although that page does not describe it.
 */
const metadataSchema = v.pipe(
  v.string(),
  v.parseJson(),
  v.object({ created_at: time, assignment, users: v.nullish(v.array(v.object({ assignment })), []) }),
);

type Metadata = v.InferOutput<typeof metadataSchema>;

function parseMetadata(text: string, file: string): Metadata {
  const { success, output, issues } = v.safeParse(metadataSchema, text);
  if (success) return output;
  const field = v.getDotPath(issues[0]) ?? "its content";
  throw new RangeError(`${file} is not Gradescope's submission metadata (${field}: ${issues[0].message}).`);
}

/** The report of one submission, and the course whose rules are about to be applied to it. */
interface Graded {
  readonly report: ClassReport;
  readonly course: Course;
}

/** Adds the submission's time and extension from the metadata that Gradescope puts beside the submission's folder. */
async function withGradescopeTimes({ report, course }: Graded, submission: string): Promise<Graded> {
  const file = join(dirname(resolve(submission)), "submission_metadata.json");
  const exercises = report.exercises.filter((slug) => course.deadlines.has(slug));
  if (exercises.length === 0 || !existsSync(file)) return { report, course };
  const metadata = await readUserFile(file, parseMetadata);
  warnOfOtherDueDate(metadata, course, exercises);
  const until = extendedDueDate(metadata);
  const student = report.grades[0]?.student;
  const granted =
    until === undefined || student === undefined ? [] : [{ student, exercises, until, because: null }];
  return {
    report: {
      ...report,
      grades: report.grades.map((grade) =>
        grade.result.kind === "not handed in" ? grade : { ...grade, handedIn: { at: metadata.created_at } },
      ),
    },
    course: { ...course, extensions: [...course.extensions, ...granted] },
  };
}

/** A group gets one score, so the longest extension among its members counts. */
function extendedDueDate({ assignment, users }: Metadata): string | undefined {
  const common = Date.parse(assignment?.due_date ?? "");
  return users
    .flatMap((user) => user.assignment?.due_date ?? [])
    .filter((due) => Date.parse(due) > common)
    .sort((a, b) => Date.parse(b) - Date.parse(a))[0];
}

function warnOfOtherDueDate({ assignment }: Metadata, course: Course, exercises: readonly string[]): void {
  const due = assignment?.due_date ?? null;
  if (due === null) return;
  for (const end of new Set(exercises.map((slug) => Deadline.of(slug, course)!.end))) {
    // Gradescope's due dates are whole minutes.
    if (Math.abs(end - Date.parse(due)) >= 60_000)
      warn(
        `Gradescope's due date is ${due}, but the course's deadline takes precedence: ${new Date(end).toISOString()}. ` +
          "Change one of them, or set the course's timeZone.",
      );
  }
}

function warnOfMissingTime({ report, course }: Graded): void {
  const hasNoTime = report.grades.some(
    ({ exercise, result, handedIn }) =>
      course.deadlines.has(exercise) && result.kind !== "not handed in" && handedIn === undefined,
  );
  if (hasNoTime)
    warn(
      `the deadline in ${course.file} was not applied, because the submission has no time. ` +
        "For final grades, collect the submissions and their times, and use paxoslab semester.",
    );
}

/** Prepares the report of one submission for the course's rules, and warns about the rules that cannot be applied to it. */
export async function onPlatform(graded: Graded, format: Format, submission: string): Promise<Graded> {
  const { extensions, excused, adjust, file } = graded.course;
  const student = graded.report.grades[0]?.student ?? "";
  if ([...extensions, ...excused, ...adjust].some((entry) => entry.student !== student))
    warn(
      `this submission is known only as "${oneLine(student)}", so the entries for other names in ${file} do not apply to it.`,
    );
  const timed = format === "gradescope" ? await withGradescopeTimes(graded, submission) : graded;
  warnOfMissingTime(timed);
  return timed;
}
