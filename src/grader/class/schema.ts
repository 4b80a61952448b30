/** The report of a class, as the grader writes it in JSON and reads it back. Its types come from these schemas. */
import * as v from "valibot";
import { fileLimits, requireJsonLimits } from "../../platform/files/index.ts";
import { catalogue, type Verdict } from "../../judge/core/index.ts";

/** An object schema that preserves unknown fields from other versions, although its type has only the known ones. */
const object = <Entries extends v.ObjectEntries>(entries: Entries) =>
  v.pipe(v.looseObject(entries) as unknown as v.ObjectSchema<Entries, undefined>, v.readonly());
const list = <Item extends v.GenericSchema>(item: Item) => v.pipe(v.array(item), v.readonly());
const optionalText = v.exactOptional(v.string());

const slug = v.pipe(
  v.string(),
  v.check((text) => catalogue.some((entry) => entry.slug === text), "Unknown exercise."),
);

const calls = v.optional(list(v.string()));
const fault = object({ kind: v.string(), sentence: v.string(), calls });
const failingRun = object({ property: v.string(), story: list(v.string()), trace: object({}) });
const finding = object({ sentence: v.string(), counterexample: v.optional(failingRun), calls });
const outcome = v.variant("kind", [
  v.looseObject({ kind: v.literal("passed") }),
  v.looseObject({ kind: v.literal("failed"), finding }),
  v.looseObject({ kind: v.literal("misbehaved"), fault }),
  v.looseObject({ kind: v.literal("not run"), because: v.string() }),
]);

export const judged = {
  isolation: object({ kind: v.picklist(["bubblewrap", "quickjs"]) }),
  /** Only the verdict's fields that reports use are validated. */
  verdict: object({
    exercise: slug,
    seed: v.number(),
    rule: v.optional(v.literal("needs")),
    points: v.number(),
    of: v.number(),
    cases: list(object({ name: v.string(), why: v.string(), of: v.number(), outcome })),
    disqualified: v.nullable(fault),
    behavesLike: v.nullable(v.string()),
    questions: v.number(),
    harm: v.optional(v.nullable(v.string())),
  }) as v.GenericSchema as v.GenericSchema<Verdict>,
};

const result = v.union([
  object({ ...judged, kind: v.literal("judged") }),
  object({ kind: v.literal("not handed in") }),
  // The submission contains no readable solution.
  object({ kind: v.literal("not readable"), sentence: v.string() }),
  // The grader failed, not the submission; grade it again.
  object({ kind: v.literal("not judged"), sentence: v.string() }),
]);

/** The points of a grade after the rules of the course. */
const marks = object({
  /** The judge's points on the scale of the course. */
  judged: v.number(),
  of: v.number(),
  /** What each check is worth, if the course overrides the judge's weights. */
  cases: v.exactOptional(list(v.number())),
  /** The points added or subtracted, with reasons. */
  changes: list(object({ points: v.number(), because: v.string() })),
  /** How many of the added points may exceed the maximum. */
  bonus: v.exactOptional(v.number()),
  /** For a late submission, the free days that the student uses on each homework. */
  freeDays: v.exactOptional(v.record(v.string(), v.number())),
  /** How the platform contradicts the course file about whether the submission is late. */
  disagreement: optionalText,
  /** How the points would differ with another reading of the submission time. */
  uncertainTime: optionalText,
  /** Whether the instructor has set the points, or has confirmed them with an adjustment of 0. */
  decision: v.exactOptional(v.picklist(["set", "confirmed"])),
  /** The adjustment that does not apply, because it is about an earlier submission. */
  outdated: optionalText,
  /** The final points. */
  points: v.number(),
});

/** The file that contains a solution, so that everybody can see which one was judged. */
const file = object({
  /** Relative to the student's folder or archive; in Canvas's downloads, the name of the file there. */
  path: v.string(),
  /** In bytes. */
  size: v.number(),
  sha256: v.string(),
});

const submissionTime = object({
  /** The time as written; without an offset, it is the local time of the course. */
  at: optionalText,
  /** Canvas marks late submissions without a time. */
  isLate: v.exactOptional(v.literal(true)),
});

/** What a platform says about the lateness of a submission. */
const platformLateness = object({
  name: v.string(),
  isLate: v.boolean(),
  /** The platform's own time of the submission, as written. */
  at: optionalText,
  /** Its words for a late submission, such as "1 day 10 hours late". */
  status: optionalText,
  /** The minimum and maximum number of started days that those words can mean. */
  days: v.exactOptional(v.tuple([v.number(), v.number()])),
});

const attemptEntries = {
  /** The name under which the attempt was graded, and from which its seed was derived, if the report now uses another. */
  handedInAs: optionalText,
  /** The name of the group's submission, from which its seed was derived. */
  group: optionalText,
  result,
  /** How the solution was found or decoded, if that needed a guess. */
  note: optionalText,
  /** Why this grade needs manual review, although the solution was judged. */
  doubt: optionalText,
  /** The source that was judged, for similarity checks. In a group, only one member has it. */
  program: optionalText,
  /** A digest that is equal for programs that differ only in comments, layout and names. Short programs have none. */
  likeness: optionalText,
  /** The program has the same `likeness` as the solution that comes with the course. */
  isPublished: v.exactOptional(v.literal(true)),
  /** The program is the stub that was handed out, apart from comments, types and layout. */
  isStub: v.exactOptional(v.literal(true)),
  /** Absent in reports of older versions. */
  file: v.exactOptional(file),
  handedIn: v.exactOptional(submissionTime),
  onPlatform: v.exactOptional(platformLateness),
};

/** One submission for an exercise. */
const attempt = object(attemptEntries);

/** A student's file or status that the grade does not take into account. */
const leftover = object({
  /** A `rival` is another solution with different points, and a `version` is one that makes no difference. */
  kind: v.picklist(["file", "rival", "version", "status", "draft"]),
  /** The file's path, or the status as written. */
  name: v.string(),
  sha256: optionalText,
  /** The judge's points for a rival. */
  points: v.exactOptional(v.number()),
  /** Most of the class has handed in a file of this name beside their solutions. */
  isCommon: v.exactOptional(v.literal(true)),
  /** A document or a picture that was handed in together with the solution. */
  isAttachment: v.exactOptional(v.literal(true)),
});

const grade = object({
  /** As the folder or the platform names the student: `raoasha_4711`. */
  student: v.string(),
  /** The name on the roster: `Asha Rao`. */
  name: optionalText,
  /** The platform's number on the roster. */
  number: optionalText,
  /** From the roster or the platform. It distinguishes students with the same name. */
  email: optionalText,
  exercise: slug,
  /** The maximum points. */
  of: v.number(),
  ...attemptEntries,
  /** The name of the student's last file or folder in the download of a platform. */
  download: optionalText,
  /** The student's other attempts at the exercise. A course counts the one that is best after its rules. */
  others: v.exactOptional(list(attempt)),
  leftovers: v.exactOptional(list(leftover)),
  /** An earlier download, which the present one replaces, has the same solution. */
  isRepeated: v.exactOptional(v.literal(true)),
  /** The extended deadlines in Moodle's worksheet, as written. */
  extendedTo: v.exactOptional(list(v.string())),
  /** The submission contradicts the roster. It counts for nobody, and uploads leave it out. */
  isUnassigned: v.exactOptional(v.literal(true)),
  /** Describes a grade that the platform has for this assignment, and that we did not give. */
  foreignGrade: optionalText,
  /** Absent without a course. */
  marks: v.exactOptional(marks),
});

/** Null if the student is not in that report, or had submitted nothing. */
const points = v.nullable(object({ points: v.number(), of: v.number() }));

const comparison = object({
  /** The class seed of the earlier grading. */
  seed: v.number(),
  differences: list(
    object({ student: v.string(), exercise: slug, before: points, after: points, because: optionalText }),
  ),
  /** A caveat about comparing the two gradings. */
  note: optionalText,
});

/** A file among the submissions that was not graded, or that needs review. */
const leftOut = object({ path: v.string(), because: v.string() });

/** Records which files a submission had when a spreadsheet (`table`) first gave it the submission time `at`. */
const timedFiles = object({
  submission: v.string(),
  at: v.string(),
  table: v.string(),
  /** The SHA-256 digest for each exercise; empty without a file. */
  files: v.record(v.string(), v.string()),
  /** The digests of the unused files. Renaming one of them into place is not a new submission. */
  leftovers: v.exactOptional(list(v.string())),
});

const shard = object({
  index: v.pipe(v.number(), v.integer(), v.minValue(0)),
  count: v.pipe(v.number(), v.integer(), v.minValue(1)),
  /** A digest of the exercises and of all the students' names, which the shards of one run have in common. */
  digest: v.string(),
});

const report = object({
  version: v.literal(1),
  /** The version of this package that did the grading. Absent before release 0.2.0. */
  paxoslab: optionalText,
  /** The class seed, from which each submission's seed is derived with its student and exercise. */
  seed: v.number(),
  /** The class seed of each exercise, if the report joins several pieces of homework. */
  seeds: v.exactOptional(v.record(v.string(), v.number())),
  exercises: list(slug),
  /** The name of the course or the assignment, from the course file. */
  title: optionalText,
  /** The release of the tz database with which the deadlines were applied. */
  timeZoneData: optionalText,
  /** Sorted by student, then in the order of the course. */
  grades: list(grade),
  /** Null for a whole class. Older reports do not record whether they are a shard. */
  shard: v.exactOptional(v.nullable(shard)),
  /** Notes for the instructor about the class as a whole. */
  notes: v.exactOptional(list(v.string())),
  leftOut: v.exactOptional(list(leftOut)),
  /** In a semester, what the next run needs to detect that a spreadsheet and a download are out of step. */
  timed: v.exactOptional(list(timedFiles)),
  /** The shares of the maximum that earlier runs gave each student, any of which may have been uploaded. */
  earlierShares: v.exactOptional(list(object({ student: v.string(), shares: list(v.number()) }))),
  /** The differences from an earlier grading, if one was given. */
  compared: v.exactOptional(comparison),
});

/** The grades of a class. The same submissions and seed give the same report. */
export type ClassReport = v.InferOutput<typeof report>;
export type Grade = v.InferOutput<typeof grade>;
export type Attempt = v.InferOutput<typeof attempt>;
export type TimedFiles = v.InferOutput<typeof timedFiles>;
export type Result = Grade["result"];
export type Marks = v.InferOutput<typeof marks>;
export type Change = Marks["changes"][number];
export type Points = Pick<Marks, "points" | "of">;
export type SubmittedFile = v.InferOutput<typeof file>;
export type SubmissionTime = v.InferOutput<typeof submissionTime>;
export type PlatformLateness = v.InferOutput<typeof platformLateness>;
export type Leftover = v.InferOutput<typeof leftover>;
export type LeftOut = v.InferOutput<typeof leftOut>;

/** Parses a report of the format json. @throws RangeError if it is something else. */
export function parseReport(text: string, name: string): ClassReport {
  requireJsonLimits(name, text, fileLimits.report);
  try {
    const parsed = v.safeParse(report, JSON.parse(text));
    if (parsed.success) return parsed.output;
  } catch (error) {
    throw new RangeError(`${name} is not JSON: ${(error as Error).message}.`, { cause: error });
  }
  throw new RangeError(`${name} is not a report from "paxoslab grade --format json".`);
}
