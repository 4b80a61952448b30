/** What must hold for every generated semester. */
import { rmSync } from "node:fs";
import { join } from "node:path";
import Papa from "papaparse";
import { numberOf } from "../../../src/grader/reports/gradebooks.ts";
import { hasDeclarations, onPlatform, participantOf } from "./delivery.ts";
import { aboutChecks, aboutLateness, aboutLeftovers, Instructor, type Outcome } from "./instructor.ts";
import {
  namesakesOf,
  trueTotal,
  truthOf,
  unknownStatus,
  type Homework,
  type Person,
  type Truth,
} from "./truth.ts";

/** How often each thing has happened, so that a run can show that it has not passed for lack of trouble. */
export type Counts = Record<string, number>;

/** The students whose grades a homework's delivery gives a reason to doubt. */
function suspectsIn(homework: Homework, { people, enrolled, favours }: Truth): ReadonlySet<Person> {
  const { submissions, mishap, platform, hasGroups } = homework;
  const hasNamesake = (person: Person): boolean => namesakesOf(person, people).length > 0;
  const affected = submissions.filter(({ authors, isEmail, daysLate }) => {
    if (authors.some((one) => !enrolled.includes(one))) return true;
    if (isEmail)
      return mishap === "email without an address" ? authors.some(hasNamesake) : mishap?.startsWith("email");
    // Brightspace's names have no identifier that a roster knows.
    if (platform === "brightspace" && authors.some(hasNamesake)) return true;
    if (
      mishap === "no column of groups" ||
      mishap === "deadline moved" ||
      (mishap === "no times" && (platform !== "canvas" || daysLate > 0))
    )
      return true;
    return daysLate > 0 && (mishap?.startsWith("stale") === true || mishap === "not judged again");
  });
  const authors = affected.flatMap((one) => one.authors);
  // The number of a group that nobody knows may be that of any participant.
  const isGroupUnknown =
    hasGroups && platform === "moodle" && (mishap === "no column of groups" || mishap === "no times");
  return new Set([
    ...authors,
    ...authors.flatMap((one) => namesakesOf(one, people)),
    ...(isGroupUnknown ? homework.teams.flat() : []),
    ...favours
      .filter((one) => one.kind === "unsigned" && one.homework === homework)
      .map(({ person }) => person),
  ]);
}

/** The students who have a file or a status that could matter, each with its kind. */
function leftoversIn(homework: Homework, { favours }: Truth): ReadonlyMap<Person, string> {
  const files = homework.submissions.flatMap(({ authors, clutter = "equal rival" }) =>
    clutter === "equal rival" ? [] : authors.map((person) => [person, clutter] as const),
  );
  const statuses = favours.filter((one) => one.homework === homework && one.status === unknownStatus);
  return new Map<Person, string>([
    ...files,
    ...statuses.map(({ person }) => [person, "unknown status"] as const),
  ]);
}

/** The students whom a doubt may list. */
function reasonableFor({ text, homework }: Outcome["doubts"][number], truth: Truth): ReadonlySet<Person> {
  const leftovers = [...leftoversIn(homework, truth)];
  const withKind = (kind: string) => leftovers.flatMap(([person, what]) => (what === kind ? person : []));
  if (text.includes(aboutChecks))
    return new Set(
      homework.submissions.flatMap(({ authors, clutter }) => (clutter === "forbidden import" ? authors : [])),
    );
  const isOutOfStep = homework.platform === "canvas" && homework.mishap === "not judged again";
  if (text.includes(aboutLateness) && homework.mishap !== "deadline moved" && !isOutOfStep)
    return new Set(withKind("unknown status"));
  return text.includes(aboutLeftovers)
    ? new Set(leftovers.map(([person]) => person))
    : suspectsIn(homework, truth);
}

/** Counts, for each student and homework, whether the student is listed and why. */
function countListed(
  { doubts }: Outcome,
  truth: Truth,
  instructor: Instructor,
  count: (what: string, times?: number) => void,
): void {
  for (const homework of truth.homework) {
    const isTroubled = homework.mishap !== null || suspectsIn(homework, truth).size > 0;
    const kind = isTroubled ? "troubled" : truth.isTidy ? "tidy" : "ordinary";
    const listedBy = (about: string): ReadonlySet<Person> =>
      new Set(
        doubts
          .filter((doubt) => doubt.homework === homework && doubt.text.includes(about))
          .flatMap((doubt) => listedIn(doubt, truth, instructor)),
      );
    count(`${kind}: students`, truth.enrolled.filter(({ from }) => from <= homework.nth).length);
    count(`${kind}: listed`, listedBy("").size);
    count(`${kind}: listed for a leftover`, listedBy(aboutLeftovers).size);
    for (const [person, what] of leftoversIn(homework, truth))
      if (listedBy(what === "forbidden import" ? aboutChecks : aboutLeftovers).has(person)) count(what);
    if (hasDeclarations(homework)) count("declarations");
  }
}

/** The students whom the instructor is shown: by their name, or through a submission of theirs. */
function listedIn(
  { text, lines = [], homework }: Outcome["doubts"][number],
  truth: Truth,
  instructor: Instructor,
): readonly Person[] {
  // The line with everybody who has no submission is only a hint.
  const shown = [text.replace(/"Asha Rao .*?"/, ""), ...lines.filter((line) => !line.startsWith("#"))];
  const isNamed = (person: Person): boolean =>
    shown.some(
      (line) =>
        line.includes(person.email) ||
        (namesakesOf(person, truth.people).length === 0 && line.includes(person.name)),
    );
  const isAloneWithName = (person: Person): boolean =>
    namesakesOf(person, truth.enrolled).length === 0 && shown.some((line) => line.includes(person.name));
  const submissions = shown.map((line) => /submission: "(.*?)"/.exec(line)?.[1] ?? line);
  const authors = submissions.flatMap((name) => instructor.authorsOf(homework, name));
  const isNew = (person: Person): boolean =>
    text.includes("after the homework was judged") &&
    onPlatform(homework, "end").some((one) => one.authors.includes(person) && one.daysLate > 0);
  return truth.enrolled.filter(
    (one) => isNamed(one) || isAloneWithName(one) || authors.includes(one) || isNew(one),
  );
}

function wrongTotals({ semester }: Outcome, truth: Truth): ReadonlyMap<Person, string> {
  const { data } = Papa.parse<Record<string, string>>(semester.totals(), {
    header: true,
    skipEmptyLines: true,
  });
  return new Map(
    truth.enrolled.flatMap((person) => {
      const [points, expected] = [
        Number(data.find((row) => row["email"] === person.email)!["points"]),
        trueTotal(person, truth),
      ];
      return points === expected
        ? []
        : [[person, `${person.email} has ${points} points instead of ${expected}`]];
    }),
  );
}

/** No upload may give one student's grade to another's number. */
function wrongUploads({ semester, graded }: Outcome, truth: Truth): readonly string[] {
  return truth.homework.flatMap((homework) => {
    const { platform, nth, name } = homework;
    if (platform !== "moodle" && platform !== "canvas") return [];
    const numberFor = (person: Person): string =>
      `${platform === "canvas" ? person.id : participantOf(person, homework)}`;
    return (semester.reportFor(platform, graded[nth]!)?.grades ?? []).flatMap(({ student, email }) => {
      const person = truth.people.find((one) => one.email === email);
      return person === undefined || numberOf(student, platform) === numberFor(person)
        ? []
        : `${name}: the grade of ${email} is uploaded as ${student}`;
    });
  });
}

const maxRounds = 8;

/**
 * Plays one semester.
 *
 * @param tamper changes what the instructor is shown, to prove that the property can fail.
 * @returns what has gone wrong.
 */
export async function violationsIn(
  seed: number,
  root: string,
  counts: Counts = {},
  tamper: (outcome: Outcome, truth: Truth) => Outcome = (outcome) => outcome,
): Promise<readonly string[]> {
  const [truth, folder] = [truthOf(seed), join(root, `${seed}`)];
  const count = (what: string, times = 1): void => void (counts[what] = (counts[what] ?? 0) + times);
  const instructor = new Instructor(truth, folder);
  await instructor.teach();
  let outcome = tamper(await instructor.total(), truth);
  const listed = new Set(outcome.doubts.flatMap((doubt) => listedIn(doubt, truth, instructor)));
  const wrong = wrongTotals(outcome, truth);
  const violations = [
    ...[...wrong].flatMap(([person, text]) => (listed.has(person) ? [] : `silently, ${text}`)),
    ...wrongUploads(outcome, truth),
    ...outcome.doubts.flatMap((doubt) => {
      const suspects = reasonableFor(doubt, truth);
      const innocent = listedIn(doubt, truth, instructor).filter((one) => !suspects.has(one));
      const whom = suspects.size === 0 ? ["a clean homework"] : innocent.map(({ email }) => email);
      return whom.map((one) => `needlessly, ${one} is listed: ${doubt.text} ${doubt.lines?.join(" | ")}`);
    }),
  ];
  countListed(outcome, truth, instructor, count);
  count("semesters");
  count("students", truth.enrolled.length);
  count("listed students", listed.size);
  count("listed students with a wrong total", wrong.size);
  if (truth.homework.every((one) => suspectsIn(one, truth).size + leftoversIn(one, truth).size === 0))
    count("clean semesters");
  for (const homework of new Set(outcome.doubts.map((doubt) => doubt.homework)))
    count(homework.mishap ?? "other doubts");
  for (const { platform, hasGroups } of truth.homework) count(hasGroups ? `${platform} groups` : platform);
  for (let round = 0; round < maxRounds && outcome.doubts.length > 0 && violations.length === 0; round++) {
    // One piece of advice for each homework, since it may settle the others or change the files that they are about.
    for (const [first] of Map.groupBy(outcome.doubts, ({ homework }) => homework).values())
      await instructor.follow(first!);
    outcome = await instructor.total();
  }
  if (violations.length === 0)
    violations.push(
      ...outcome.doubts.map(({ text, lines }) => `the advice does not settle: ${text} ${lines?.join(" | ")}`),
      ...[...wrongTotals(outcome, truth).values(), ...wrongUploads(outcome, truth)].map(
        (text) => `after all advice, ${text}`,
      ),
    );
  rmSync(folder, { recursive: true });
  return violations.map((text) => `seed ${seed}: ${text}`);
}
