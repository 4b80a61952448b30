import { basename } from "node:path";
import { catalogued, loadExercise, onScale } from "../../judge/core/index.ts";
import { version } from "../../platform/runtime/index.ts";
import type { Graders, Submission } from "../graders.ts";
import { findSubmissions, type IntakeOptions } from "../intake/class.ts";
import { downloadOf } from "../intake/downloads.ts";
import { claimedPoints, otherExerciseText } from "../intake/hand-in.ts";
import type { StudentSubmission } from "../intake/items.ts";
import { isNamedByPlatform } from "../intake/naming.ts";
import { lastAttempts, type Attempt as ReadAttempt, type HandedIn } from "../intake/read-submission.ts";
import type { Isolation } from "../isolation.ts";
import { isHandedIn } from "./attempts.ts";
import { withCommonFiles } from "./common-files.ts";
import type { Member } from "./roster.ts";
import { doubtAbout, doubtAboutJudge, doubtAboutStages, inOwnFile } from "./own-file.ts";
import { unifyNames, type JoinedGrades } from "./people.ts";
import { maxPoints, ofSubmittedExercises, withMissing } from "./grades.ts";
import { leftoversOf } from "./leftovers.ts";
import { likenessFields, type ExerciseTexts } from "./likeness.ts";
import type { Attempt, ClassReport, Grade, Result } from "./schema.ts";
import { studentSeed } from "./seeds.ts";
import { digestOfClass } from "./shards.ts";
import { isStub } from "./stub.ts";
import { keyOf, VerdictsNotWritten, type VerdictFile } from "./verdict-file.ts";

export interface ClassOptions {
  readonly paths: readonly string[];
  /** Slugs, in the order of the course. */
  readonly exercises: readonly string[];
  readonly seed: number;
  readonly graders: Graders;
  readonly isolation: Isolation;
  /** The number of submissions that are graded in parallel. */
  readonly jobs: number;
  /** Treats each path as one submission. */
  readonly isSingle?: boolean;
  /** Leaves other possible solutions unjudged, for a platform that limits the time per submission. */
  readonly skipsRivals?: boolean;
  /** The roster, which identifies the same student across several downloads. */
  readonly members?: readonly Member[];
  /** Grades only shard `index` of `count`, numbered from 0. */
  readonly shard?: { readonly index: number; readonly count: number };
  readonly verdicts: VerdictFile;
  /** The submissions, by their students' names, whose stored verdicts are not used. */
  readonly again?: readonly string[];
  /** The stub and the published solution of each exercise. Without them, grades get no `likeness`. */
  readonly given?: ExerciseTexts;
  /** Stops the grading without a report. */
  readonly signal?: AbortSignal;
  readonly onProgress?: (done: number, all: number) => void;
}

/**
 * Grades the submissions of a class. All its work has ended when the promise settles.
 *
 * @throws NoSuchPath if a path does not exist. Problems inside a submission are part of the report.
 */
export async function gradeClass(options: ClassOptions): Promise<ClassReport> {
  const { exercises, seed, shard = { index: 0, count: 1 }, onProgress } = options;
  await Promise.all(exercises.map(loadExercise));
  const { submissions: all, leftOut } = await findSubmissions(options.paths, {
    slugs: exercises,
    isSingle: options.isSingle ?? false,
  });
  await options.verdicts.begin(seed);
  const inShard = all.filter((_, index) => index % shard.count === shard.index);
  // A group has one submission. It is attributed to the first member, so that all members get the same test inputs and
  // are not reported as copying each other.
  const firsts = new Map(all.toReversed().map((found) => [locationKey(found), found]));
  let done = 0;
  const grades = await inParallel(options.jobs, inShard, async (found) => {
    const studentGrades = await gradesOf(found, firsts.get(locationKey(found))!, options);
    onProgress?.(++done, inShard.length);
    return { source: sourceOf(found), student: found.student, grades: studentGrades };
  });
  const { grades: joined, notes } = joinSources(grades, options.members ?? [], shard.count > 1);
  return {
    version: 1,
    paxoslab: version,
    seed,
    exercises,
    grades: withCommonFiles(withMissing(exercises, joined)),
    shard:
      shard.count === 1
        ? null
        : {
            ...shard,
            digest: digestOfClass(
              exercises,
              all.map(({ student }) => student),
            ),
          },
    ...(notes.length > 0 && { notes }),
    ...(leftOut.length > 0 && { leftOut }),
  };
}

/**
 * The folder or archive that contains a student's submission. Different sources may be different homework assignments.
 */
const sourceOf = ({ parts: [part] }: StudentSubmission): string => downloadOf(part!);

/** Gives each student one name across the downloads of several homework assignments. */
function joinSources(
  all: readonly { readonly source: string; readonly student: string; readonly grades: readonly Grade[] }[],
  members: readonly Member[],
  isPart: boolean,
): JoinedGrades {
  // In a shard, names are joined only at the merge, because other shards may have the rest of a student's work.
  if (isPart) return { grades: all.flatMap(({ grades }) => grades), notes: [] };
  // Sort, because the order of completion depends on the machine and the report must not.
  const sorted = all.toSorted((a, b) => (`${a.source}\n${a.student}` < `${b.source}\n${b.student}` ? -1 : 1));
  const sources = [...Map.groupBy(sorted, ({ source }) => source).values()].map((entries) =>
    ofSubmittedExercises(entries.flatMap(({ grades }) => grades)),
  );
  // A source with nothing readable could be for any exercise, so it cannot be assigned to a homework and its names are kept.
  const isUnread = (grades: readonly Grade[]): boolean =>
    grades.every(({ result }) => result.kind === "not readable" || result.kind === "not handed in");
  const { grades, notes } = unifyNames(
    sources.filter((source) => !isUnread(source)),
    members,
  );
  const joined = [...grades, ...sources.filter(isUnread).flat()];
  const original = sorted.flatMap((entry) => entry.grades);
  return { grades: [...joined, ...droppedLeftovers(original, joined)], notes };
}

/** The rows with leftovers that joining has dropped, because nobody in their download has solved the exercise. */
function droppedLeftovers(original: readonly Grade[], joined: readonly Grade[]): readonly Grade[] {
  const names = new Map(joined.map(({ student, handedInAs = student }) => [handedInAs, student]));
  const dropped = new Map<string, Grade>();
  for (const grade of original.filter((row) => row.leftovers !== undefined && !isHandedIn(row))) {
    const student = names.get(grade.student) ?? grade.student;
    const renamed = student !== grade.student && { student, handedInAs: grade.student };
    dropped.set(`${student}\n${grade.exercise}`, { ...grade, ...renamed });
  }
  for (const { student, exercise } of joined) dropped.delete(`${student}\n${exercise}`);
  return [...dropped.values()];
}

const locationKey = ({ parts }: StudentSubmission): string =>
  JSON.stringify(parts.map(({ path, within }) => [path, within]));

/**
 * The names of the students who have a submission, as they appear in reports, in one list per folder or archive.
 * @throws NoSuchPath
 */
export async function listStudents(
  paths: readonly string[],
  wanted: IntakeOptions,
): Promise<readonly (readonly string[])[]> {
  const sources = Map.groupBy((await findSubmissions(paths, wanted)).submissions, sourceOf);
  return [...sources.values()].map((source) => source.map(({ student }) => student));
}

/**
 * Runs `work` on all items, `jobs` at a time. After a failure it starts no more, and throws the first error.
 */
async function inParallel<T, R>(
  jobs: number,
  all: readonly T[],
  work: (item: T) => Promise<R>,
): Promise<readonly R[]> {
  const results: R[] = [];
  const failures: unknown[] = [];
  // All workers share one iterator, so each takes the next item.
  const queue = all.values();
  const worker = async (): Promise<void> => {
    for (const item of queue) {
      if (failures.length > 0) return;
      try {
        results.push(await work(item));
      } catch (error) {
        failures.push(error);
      }
    }
  };
  await Promise.all(Array.from({ length: jobs }, worker));
  if (failures.length > 0) throw failures[0];
  return results;
}

/** @param first the first member of the student's group, or else the student. */
async function gradesOf(
  { student, parts }: StudentSubmission,
  first: StudentSubmission,
  options: ClassOptions,
): Promise<readonly Grade[]> {
  options.signal?.throwIfAborted();
  const grades: Grade[] = [];
  const { path, within = path, email } = parts.at(-1)!;
  const download = basename(within);
  const isCompared = !options.isSingle && first.student === student;
  for (const last of await lastAttempts(parts, options.exercises)) {
    const { exercise } = last.handedIn;
    const attempts: Attempt[] = [];
    for (const submitted of [last, ...(last.earlier ?? [])])
      attempts.push(await attemptOf(submitted, first.student, isCompared, options));
    const [attempt, ...others] = attempts;
    const judge = (text: string) => resultOf(first.student, { kind: "text", exercise, text }, options);
    const leftovers = await leftoversOf(last.unused, attempts, options.skipsRivals ? null : judge);
    grades.push({
      student,
      exercise,
      of: maxPoints(exercise, grades),
      ...attempt!,
      ...(isNamedByPlatform(download) && { download }),
      ...(email !== undefined && { email: email.toLowerCase() }),
      ...(others.length > 0 && { others }),
      ...(leftovers.length > 0 && { leftovers }),
      ...(last.isRepeated && { isRepeated: true }),
    });
  }
  return grades;
}

async function attemptOf(
  { handedIn, when }: ReadAttempt,
  student: string,
  isCompared: boolean,
  options: ClassOptions,
): Promise<Attempt> {
  options.signal?.throwIfAborted();
  const result = await resultOf(student, handedIn, options);
  const time = when !== undefined && { handedIn: when };
  if (handedIn.kind !== "text") return { result, ...time };
  const { exercise, text, file } = handedIn;
  const given = options.given?.(exercise);
  // A workflow grades a student's repository at every push, and must not fail because an exercise has not been begun.
  const isOwnCheckout = options.isSingle === true && options.paths.length === 1;
  const misnamed = otherExerciseText(exercise, text);
  const note = misnamed ?? noteOf(handedIn, result);
  const doubt =
    misnamed ??
    (result.kind === "judged"
      ? (doubtAboutJudge(result.verdict) ??
        doubtAboutStages(result.verdict) ??
        doubtAbout(result.verdict, handedIn))
      : null);
  return {
    result,
    ...(note !== "" && { note }),
    ...(doubt !== null && { doubt }),
    ...(file !== undefined && { file }),
    ...(isCompared && { program: text }),
    ...(isCompared && given && likenessFields(text, given)),
    ...(given && !isOwnCheckout && isStub(text, given) && { isStub: true }),
    ...time,
  };
}

/**
 * The note on a grade. A file saved from the exercise page records its points in its last line. Those points do not count, so
 * the note explains any difference from the grader's.
 */
function noteOf({ text, note = "" }: HandedIn & { readonly kind: "text" }, result: Result): string {
  const claimed = claimedPoints(text);
  if (claimed === null || result.kind !== "judged") return note;
  // The student may have checked the file without the course.
  const inCourse = onScale(result.verdict, catalogued(result.verdict.exercise).scale ?? {});
  if ([result.verdict, inCourse].some(({ points }) => points === claimed)) return note;
  return `${note} The file's last line records ${claimed} points, but the grader uses different test inputs, and only its points count.`.trim();
}

async function resultOf(student: string, handedIn: HandedIn, options: ClassOptions): Promise<Result> {
  switch (handedIn.kind) {
    case "nothing":
      return { kind: "not handed in" };
    case "problem":
      return { kind: "not readable", sentence: handedIn.sentence };
    case "text": {
      const { exercise, text } = handedIn;
      const seed = studentSeed(options.seed, student, exercise);
      const result = await storedOrJudged(student, { exercise, text, seed }, options);
      return result.kind === "judged" ? { ...result, verdict: inOwnFile(result.verdict, handedIn) } : result;
    }
  }
}

async function storedOrJudged(
  student: string,
  submission: Submission,
  { graders, verdicts, isolation, signal, again }: ClassOptions,
): Promise<Result> {
  const key = keyOf(submission, isolation);
  const known = again?.includes(student) ? undefined : verdicts.known(key);
  if (known !== undefined) return { kind: "judged", ...known };
  try {
    const graded = await graders.grade(submission);
    // Ctrl-C in a terminal also kills the sandboxes, so a verdict reached after it may be wrong and must not be stored.
    signal?.throwIfAborted();
    if (!graded.wasCutShort) await verdicts.note(key, graded);
    return { kind: "judged", verdict: graded.verdict, isolation: graded.isolation };
  } catch (error) {
    if (!(error instanceof Error) || error instanceof VerdictsNotWritten || signal?.aborted === true)
      throw error;
    return { kind: "not judged", sentence: error.message };
  }
}
