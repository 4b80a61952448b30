import { catalogue } from "../../judge/core/index.ts";
import { withCommonFiles } from "./common-files.ts";
import { Directory, identityIn, matchJoined } from "./matching.ts";
import { namesText } from "./members.ts";
import type { Member } from "./roster.ts";
import { normalizedName } from "./names.ts";
import type { Grade, ClassReport } from "./schema.ts";
import { classSeedOf, inOrder, withMissing } from "./grades.ts";

/**
 * Merges the reports of several shards or homework assignments. Students get an empty row for each exercise that they
 * did not submit.
 *
 * @param members the roster, which identifies the same student across assignments.
 * @throws RangeError if the reports do not belong together.
 */
export function mergeReports(reports: readonly ClassReport[], members: readonly Member[] = []): ClassReport {
  const [first] = reports;
  if (first === undefined) throw new RangeError("There is no report to merge.");
  const exercises = catalogue
    .map(({ slug }) => slug)
    .filter((slug) => reports.some((report) => report.exercises.includes(slug)));
  const seeds = Object.fromEntries(exercises.map((slug) => [slug, seedIn(reports, slug)]));
  const joined = unifyNames(
    // An empty shard would pass for a separate assignment.
    reports.map((report) => report.grades).filter((part) => part.length > 0),
    members,
  );
  const grades = joined.grades.toSorted(inOrder(exercises));
  const twice = grades.find((grade, index) => index > 0 && sameGrade(grade, grades[index - 1]!));
  if (twice !== undefined) {
    throw new RangeError(
      `${twice.student} is in two of the reports (${twice.exercise}). Was the same report given twice?`,
    );
  }
  const leftOut = new Map(reports.flatMap((report) => report.leftOut ?? []).map((item) => [item.path, item]));
  const notes = reports.length === 1 ? (first.notes ?? []) : joined.notes;
  return {
    version: 1,
    ...(first.paxoslab !== undefined && { paxoslab: first.paxoslab }),
    seed: first.seed,
    ...(Object.values(seeds).some((seed) => seed !== first.seed) && { seeds }),
    exercises,
    ...(first.title !== undefined &&
      reports.every(({ title }) => title === first.title) && { title: first.title }),
    grades: withCommonFiles(withMissing(exercises, grades)),
    ...(reports.every(({ shard }) => shard !== undefined) && { shard: null }),
    ...(notes.length > 0 && { notes }),
    ...(leftOut.size > 0 && { leftOut: [...leftOut.values()] }),
  };
}

/** The class seed of an exercise, which must be the same in all reports that have it. */
function seedIn(reports: readonly ClassReport[], exercise: string): number {
  const those = reports.filter(({ exercises }) => exercises.includes(exercise));
  const [seed, other] = new Set(those.map((report) => classSeedOf(report, exercise)));
  if (other === undefined) return seed!;
  const students = those.map(({ grades }) => new Set(grades.map(({ student }) => student)));
  const isRegrade = [...students[0]!].some((student) => students[1]!.has(student));
  const areOther = new Set(those.map(({ exercises }) => exercises.join())).size > 1;
  const advice = areOther
    ? ` If these are two assignments, remove ${exercise} from one of them: ` +
      "--from old.json --exercise … --format json --out new.json."
    : isRegrade
      ? " To see what a regrade has changed, use --from new.json --compare old.json."
      : "";
  throw new RangeError(
    `The reports do not belong together: both have ${exercise}, but one has seed ${seed} and another has seed ${other}.${advice}`,
  );
}

const sameGrade = (a: Grade, b: Grade): boolean => a.student === b.student && a.exercise === b.exercise;

/** A student in one homework assignment. */
interface Submitter {
  readonly homework: number;
  readonly student: string;
  /** The name without its assignment-specific part: a Moodle number, or the assignment's prefix on GitHub. */
  readonly name: string;
  readonly email: string | undefined;
  readonly member: Member | undefined;
  /** Whether the name matches several roster members, or contradicts the roster. */
  readonly isInDoubt: boolean;
}

/** The grades of one or more assignments, with notes for the instructor. */
export interface JoinedGrades {
  readonly grades: readonly Grade[];
  readonly notes: readonly string[];
}

/**
 * Gives each student one name across assignments, since Moodle assigns a new number for each. The roster or an email
 * address identifies a student. Without either, equal names are taken to be one student, unless the name occurs twice
 * in one assignment.
 *
 * @param parts separately produced grades. Parts that share an exercise belong to the same assignment.
 */
export function unifyNames(parts: readonly (readonly Grade[])[], roster: readonly Member[]): JoinedGrades {
  // Ignore roster rows that have only a number, because such a number is valid for only one assignment.
  const members = roster.filter(({ student, number }) => student !== number);
  const directory = new Directory(members);
  const homework = groupByHomework(parts);
  const areApart = homework.length > 1;
  const all = (areApart ? homework : parts).flatMap((assignment, index) =>
    listSubmitters(assignment, index, directory),
  );
  const byName = Map.groupBy(all, ({ name }) => normalizedName(name));
  if (!areApart)
    return { grades: parts.flat(), notes: parts.length < 2 ? [] : notJoinedWarning(all, byName) };
  const people = Map.groupBy(all, (submitter) =>
    keyOf(submitter, byName.get(normalizedName(submitter.name))!, members),
  );
  const names = namesOf(people);
  const grades = homework.flatMap((assignment, index) =>
    assignment.map((grade): Grade => {
      const { student, handedInAs = student } = grade;
      const name = names.get(`${index} ${student}`)!;
      return name === student ? grade : { ...grade, student: name, handedInAs };
    }),
  );
  return { grades, notes: describeGuesses(people) };
}

function groupByHomework(parts: readonly (readonly Grade[])[]): readonly (readonly Grade[])[] {
  let found: readonly (readonly Grade[])[] = [];
  for (const grades of parts) {
    const exercises = new Set(grades.map(({ exercise }) => exercise));
    const { same = [], other = [] } = Object.groupBy(found, (assignment) =>
      assignment.some(({ exercise }) => exercises.has(exercise)) ? "same" : "other",
    );
    found = [...other, [...same.flat(), ...grades]];
  }
  return found;
}

function listSubmitters(grades: readonly Grade[], homework: number, roster: Directory): readonly Submitter[] {
  const short = shortNames(grades);
  return [...Map.groupBy(grades, ({ student }) => student)].map(([student, own]) => {
    const email = own.find((grade) => grade.email !== undefined)?.email;
    const { members, basis, candidates } = matchJoined(identityIn(student, own), roster);
    const member = basis === "group" ? undefined : members[0];
    return { homework, student, name: short(student), email, member, isInDoubt: candidates.length > 0 };
  });
}

/** Returns a function that strips the assignment-specific part from the names in one assignment. */
function shortNames(grades: readonly Grade[]): (student: string) => string {
  const downloads = grades.flatMap(({ download }) => download ?? []);
  const isFromMoodle =
    downloads.some((name) => name.includes("_assignsubmission_")) ||
    (downloads.length === 0 && grades.some(({ student }) => /\s.*_\d+$/.test(student)));
  if (isFromMoodle) return (student) => student.replace(/_\d+(?: \(\d+\))?$/, "");
  if (downloads.length > 0) return (student) => student;
  const handedIn = new Set(
    grades.flatMap(({ student, result }) => (result.kind === "not handed in" ? [] : student)),
  );
  const [first = ""] = handedIn;
  let start = handedIn.size < 2 ? "" : first.slice(0, first.lastIndexOf("-") + 1);
  while (start !== "" && ![...handedIn].every((student) => student.startsWith(start)))
    start = start.slice(0, start.slice(0, -1).lastIndexOf("-") + 1);
  // An assignment's prefix is followed by an account name, not just by a number.
  const hasAccounts = [...handedIn].every((student) => /\p{L}/u.test(student.slice(start.length)));
  return (student) => (hasAccounts && student.startsWith(start) ? student.slice(start.length) : student);
}

/** A key that is equal for the same person. */
function keyOf(
  { student, name, email, member, isInDoubt }: Submitter,
  namesakes: readonly Submitter[],
  members: readonly Member[],
): string {
  if (member !== undefined) return `member ${members.indexOf(member)}`;
  const emails = new Set(namesakes.flatMap((namesake) => namesake.email ?? []));
  const areSeveral =
    emails.size > 1 ||
    namesakes.length > new Set(namesakes.map(({ homework }) => homework)).size ||
    isInDoubt;
  const [address = email] = areSeveral ? [] : emails;
  if (address !== undefined) return `email ${address}`;
  return areSeveral ? `student ${student}` : `name ${normalizedName(name)}`;
}

/** Maps each (assignment, name) pair to a name that is unique to the person. */
function namesOf(people: ReadonlyMap<string, readonly Submitter[]>): ReadonlyMap<string, string> {
  const named = [...people.values()].map((submitters) => {
    const [{ student, name, member, email = member?.email }] = submitters as readonly [Submitter];
    return {
      its: submitters,
      student,
      email,
      name: member?.student ?? (hasSeveralNames(submitters) ? name : student),
    };
  });
  const count = Map.groupBy(named, ({ name }) => name);
  return new Map(
    named.flatMap(({ its, student, email, name }) => {
      const full = email === undefined ? student : `${name} ${email}`;
      const uniqueName = count.get(name)!.length === 1 ? name : full;
      return its.map((submitter) => [`${submitter.homework} ${submitter.student}`, uniqueName]);
    }),
  );
}

const hasSeveralNames = (submitters: readonly Submitter[]): boolean =>
  new Set(submitters.map(({ student }) => student)).size > 1;

/** Reports which students were joined by name alone, and which could not be joined. */
function describeGuesses(people: ReadonlyMap<string, readonly Submitter[]>): readonly string[] {
  const joined = [...people].flatMap(([key, submitters]) =>
    key.startsWith("name ") && hasSeveralNames(submitters) ? submitters[0]!.name : [],
  );
  const unclear = [...people].flatMap(([key, submitters]) => (key.startsWith("student ") ? submitters : []));
  const apart = [...Map.groupBy(unclear, ({ name }) => normalizedName(name)).values()]
    .filter(hasSeveralNames)
    .flat();
  return [
    joined.length > 0 &&
      `Equal names in different assignments were assumed to be the same student: ${namesText(joined)}. ` +
        "To be sure, pass the class roster with --roster.",
    apart.length > 0 &&
      `Several students have the same name, so their homework was not joined: ${namesText(apart.map(({ student }) => student))}. ` +
        "Email addresses tell them apart: grade each homework with a --roster that has them, such as Moodle's grading worksheet.",
  ].filter((note) => note !== false);
}

/**
 * Warns if many students appear in the parts under different numbers. The parts are then probably separate assignments, which
 * were taken for one because they share an exercise.
 */
function notJoinedWarning(
  all: readonly Submitter[],
  byName: ReadonlyMap<string, readonly Submitter[]>,
): readonly string[] {
  const twice = [...byName.values()].filter(hasSeveralNames);
  if (3 * twice.length < all.length) return [];
  return [
    `The same exercise is in several assignments, so these students were not joined: ${namesText(twice.map(([first]) => first!.name))}. ` +
      "Make a separate report for each assignment, selecting its exercises with --exercise (which also works with --from).",
  ];
}
