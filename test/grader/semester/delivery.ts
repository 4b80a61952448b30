/** Turns a generated semester into the files that platforms, students and the instructor would make of it. */
import { stringify } from "yaml";
import { forbiddenImport, programWith } from "./prepared.ts";
import {
  deduction,
  dueDate,
  extensionDays,
  keepsDrafts,
  namesakesOf,
  pointsSet,
  type Clutter,
  type Favour,
  type Homework,
  type Mishap,
  type Person,
  type Submission,
  type Truth,
} from "./truth.ts";

export type Texts = Readonly<Record<string, string>>;

const dayOf = ({ nth }: Homework, daysLate: number): Date =>
  new Date(Date.UTC(2026, 9, 11 + 14 * nth + daysLate));
const dateOf = (homework: Homework, daysLate: number): string =>
  dayOf(homework, daysLate).toISOString().slice(0, 10);
export const timeOf = (homework: Homework, { daysLate }: Submission): string =>
  `${dateOf(homework, daysLate)} 10:00`;

const table = (...rows: readonly (readonly unknown[])[]): string =>
  rows.map((row) => `${row.join(",")}\n`).join("");

export const rosterOf = ({ enrolled }: Truth): string =>
  table(
    ["Name", "Email", "ID", "GitHub username", "Username"],
    ...enrolled.map(({ name, email, id, account }) => [name, email, id, account, `u${id}`]),
  );

export const due = (homework: Homework, days: number): string => `${dateOf(homework, days)} 23:59 Z`;

export const extensionOf = ({ person, homework }: Favour): object => ({
  student: person.email,
  homework: homework.name,
  until: due(homework, extensionDays),
});

/**
 * By how many days the course file's deadline is wrong. Canvas does not say how late a submission is, so there the error has
 * to change whether it is late.
 */
function errorOfDeadline({ mishap, platform, nth }: Homework): number {
  if (mishap !== "deadline moved") return 0;
  return platform === "canvas" ? 7 : [-2, 2, -1][nth]!;
}

/** Whether everybody on the platform also hands in a declaration, which must not flag anyone. */
export function hasDeclarations({ submissions, mishap }: Homework): boolean {
  const final = submissions.filter(({ isDraft }) => !isDraft);
  const solved = final.filter(({ isEmail, clutter }) => !isEmail && clutter !== "misnamed file").length;
  return mishap === null && solved >= 3 && 2 * solved > final.flatMap(({ authors }) => authors).length;
}

export function courseOf({ homework, enrolled, favours, late }: Truth): string {
  const amounts = {
    deduction: { points: -deduction },
    set: { set: pointsSet },
    unsigned: { points: pointsSet },
  };
  return stringify({
    homework: Object.fromEntries(
      homework.map((one) => [
        one.name,
        { exercises: one.exercises, deadline: due(one, errorOfDeadline(one)) },
      ]),
    ),
    points: Object.fromEntries(homework.flatMap(({ exercises }) => exercises.map((slug) => [slug, 10]))),
    late: { ...late, perDay: `${10 * late.perDay}%` },
    excused: enrolled
      .filter(({ from }) => from > 0)
      .map(({ email }) => ({ student: email, homework: "hw1" })),
    extensions: favours.filter(({ kind, status }) => kind === "extension" && !status).map(extensionOf),
    adjust: favours.flatMap(({ person, homework: its, kind }) =>
      kind === "extension"
        ? []
        : { student: person.email, exercise: its.exercises[0], ...amounts[kind], because: "oral exam" },
    ),
  });
}

/** Moodle has new numbers for each assignment. Here they collide with the numbers of groups and of Canvas. */
export const participantOf = (person: Person, { nth, teams }: Homework): number =>
  5001 + ((teams.flat().indexOf(person) + nth + 1) % teams.flat().length);

const teamNames = ["Team Red", "Team Blue", "Team Green"];
const teamIndexOf = (person: Person, { teams }: Homework): number =>
  teams.findIndex((team) => team.includes(person));
const teamOf = (person: Person, homework: Homework): string => teamNames[teamIndexOf(person, homework)]!;
const squeezed = (name: string): string => name.replaceAll(/[ '-]/g, "").toLowerCase();

/** What precedes the name of the exercise in the platform's download. */
function prefixOf(homework: Homework, { authors, daysLate, serial }: Submission): string {
  const person = authors[0]!;
  const { name, id, account } = person;
  const { hasGroups } = homework;
  switch (homework.platform) {
    case "moodle":
      return hasGroups
        ? `${teamOf(person, homework)}_${5001 + teamIndexOf(person, homework)}_assignsubmission_file/`
        : `${name.replace("'", "")}_${participantOf(person, homework)}_assignsubmission_file/`;
    case "canvas": {
      const owner = hasGroups ? teamOf(person, homework) : name.split(" ").toReversed().join("");
      return `${squeezed(owner)}${daysLate > 0 ? "_LATE" : ""}_${id}_${serial}_`;
    }
    case "gradescope":
      return `export/submission_${serial}/`;
    case "github":
      return `ds-${homework.name}-${account}/`;
    case "blackboard":
      return `Homework ${homework.nth + 1}_u${id}_attempt_${dateOf(homework, daysLate)}-10-00-00_`;
    case "brightspace": {
      const day = dayOf(homework, daysLate);
      return `${id - 4900}-77 - ${name} - ${day.getUTCMonth() === 9 ? "Oct" : "Nov"} ${day.getUTCDate()}, 2026 1000 AM/`;
    }
  }
}

const programsOf = (homework: Homework, { serial, points }: Submission, prefix: string): [string, string][] =>
  homework.exercises.map((slug, nth) => [`${prefix}${slug}.ts`, programWith(points[nth]!, serial)]);

/** The files of a submission on the platform. Even a tidy one may have files that are known to be irrelevant. */
function filesOf(homework: Homework, submission: Submission, isTidied: boolean): [string, string][] {
  const { serial, points, clutter } = submission;
  const programs = programsOf(homework, submission, "");
  const [[name, program], slug] = [programs.pop()!, homework.exercises.at(-1)!];
  const worse = `${programWith(Math.floor(points.at(-1)! / 2), serial)}// An earlier version.`;
  const cluttered: Record<Clutter, Texts> = {
    "stray file": { [name]: program, "notes.md": "# Notes" },
    "misnamed file": { [["part2.txt", name.slice(1), `${slug}.test.ts`, "lease.ts"][serial % 4]!]: program },
    "better rival": { [name]: worse, [`${slug}_fixed.ts`]: program },
    "worse rival": { [name]: program, [`${slug}-v2.ts`]: worse },
    "forbidden import": { [name]: forbiddenImport + program },
    "equal rival": { [name]: program, [`${slug}.js`]: `${program}// Compiled.` },
  };
  const files = {
    ...(hasDeclarations(homework) && { "Declaration.pdf": "%PDF-1.7" }),
    ...(serial % 3 === 0 && { "README.md": "# Homework", [`${slug}.test.ts`]: "// The visible tests." }),
    ...(clutter === undefined || (isTidied && clutter !== "stray file")
      ? { [name]: program }
      : cluttered[clutter]),
  };
  return [...programs, ...Object.entries(files)].map(([path, text]) => [
    prefixOf(homework, submission) + path,
    text,
  ]);
}

/** The platform as it was at the deadline, or in the end. */
export type Moment = "deadline" | "end";

export function onPlatform({ submissions, platform }: Homework, moment: Moment): readonly Submission[] {
  const isThere = ({ daysLate, isDraft }: Submission): boolean =>
    moment === "deadline" ? daysLate === 0 : !isDraft || keepsDrafts(platform);
  return submissions.filter((one) => !one.isEmail && isThere(one));
}

export function downloadOf(homework: Homework, moment: Moment, isTidied = false): Texts {
  const submissions = onPlatform(homework, moment);
  const files = submissions.flatMap((one) => filesOf(homework, one, isTidied));
  if (homework.platform !== "gradescope" || submissions.length === 0) return Object.fromEntries(files);
  const metadata = submissions.map((one) => [
    `submission_${one.serial}`,
    {
      ":submitters": one.authors.map(({ name, email }) => ({ ":name": name, ":email": email })),
      ":created_at": `${timeOf(homework, one)} Z`,
    },
  ]);
  return {
    ...Object.fromEntries(files),
    "export/submission_metadata.yml": stringify(Object.fromEntries(metadata)),
  };
}

/** The instructor saves attachments under the sender's name and date, with the address if two have that name. */
export function emailsOf(homework: Homework, { people }: Truth, mishap: Mishap | null): Texts {
  const files = homework.submissions
    .filter(({ isEmail }) => isEmail)
    .flatMap((one) => {
      const person = one.authors[0]!;
      const needsAddress = namesakesOf(person, people).length > 0 && mishap !== "email without an address";
      const name = mishap === "email with a misspelt name" ? `${person.name}h` : person.name;
      const date = mishap === "email without a date" ? "-" : dateOf(homework, one.daysLate);
      const sender = needsAddress ? `${name} ${person.email}` : name;
      return programsOf(homework, one, `${sender} ${date} `);
    });
  return Object.fromEntries(files);
}

export function tablesOf(
  homework: Homework,
  moment: Moment,
  mishap: Mishap | null,
  { favours }: Truth,
): Texts {
  const people = homework.teams.flat();
  const submissionOf = (person: Person) =>
    onPlatform(homework, moment).findLast(({ authors }) => authors.includes(person));
  const timeFor = (person: Person): string =>
    submissionOf(person) ? timeOf(homework, submissionOf(person)!) : "-";
  const grantOf = (person: Person) =>
    favours.find((one) => one.person === person && one.homework === homework)?.status;
  const hasOverrides = people.some((person) => grantOf(person) === dueDate);
  const statusOf = (person: Person): string => {
    const days = submissionOf(person)?.daysLate;
    const status = grantOf(person);
    const late = (days ?? 0) - (status ? extensionDays : 0);
    return [
      days === undefined ? "No submission - Assignment is overdue by: 9 days" : "Submitted for grading",
      ...(late > 0 ? [late === 1 ? "10 hours 1 min late" : `${late - 1} days 10 hours late`] : []),
      ...(status && status !== dueDate ? [`${status} ${due(homework, extensionDays)}`] : []),
    ].join(" - ");
  };
  const hasGroups = homework.hasGroups && mishap !== "no column of groups";
  const group = (person: Person | null): readonly string[] =>
    hasGroups ? [person ? teamOf(person, homework) : "Group"] : [];
  const late = people.filter((person) => submissionOf(person)?.daysLate);
  const tables: Partial<Record<Homework["platform"], Texts>> = {
    moodle: {
      "worksheet.csv": table(
        [
          "Identifier",
          "Full name",
          "Email address",
          "Status",
          ...(hasOverrides ? [dueDate] : []),
          ...group(null),
          "Maximum grade",
          "Last modified (submission)",
        ],
        ...people.map((one) => [
          `Participant ${participantOf(one, homework)}`,
          one.name,
          one.email,
          statusOf(one),
          ...(hasOverrides ? [due(homework, grantOf(one) === dueDate ? extensionDays : 0)] : []),
          ...group(one),
          10,
          timeFor(one),
        ]),
      ),
    },
    canvas:
      late.length === 0
        ? {}
        : { "times.csv": table(["Name", "Handed in"], ...late.map((one) => [one.email, timeFor(one)])) },
    github: {
      "classroom.csv": table(
        ["github_username", "submission_timestamp"],
        ...people.map((one) => [one.account, timeFor(one)]),
      ),
    },
  };
  const groups = table(
    ["Name", "Email", "ID", "Group"],
    ...people.map((one) => [one.name, one.email, one.id, ...group(one)]),
  );
  return {
    ...(mishap !== "no times" && tables[homework.platform]),
    ...(homework.platform === "canvas" && hasGroups && { "groups.csv": groups }),
  };
}
