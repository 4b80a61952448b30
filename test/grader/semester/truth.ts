/** Generates a semester as it really happened, and computes its totals without any code of the grader. */
import { createRandom, type Random } from "../../../src/protocols/core/index.ts";

export interface Person {
  readonly name: string;
  readonly email: string;
  /** The number in Canvas, which is also the roster's ID. */
  readonly id: number;
  readonly account: string;
  /** The first and the last homework, counted from 0, in which the student takes part. */
  readonly from: number;
  readonly to: number;
}

export interface Submission {
  readonly serial: number;
  /** Several for a group. */
  readonly authors: readonly Person[];
  /** Out of 10, for each exercise of the homework. */
  readonly points: readonly number[];
  readonly daysLate: number;
  readonly isEmail: boolean;
  /** A first version. Most platforms drop it when the next one comes. */
  readonly isDraft: boolean;
  readonly clutter?: Clutter;
}

/** What a student can add to a submission or get wrong in it. It concerns the last exercise of the homework. */
export const clutters = [
  "stray file",
  "misnamed file",
  "better rival",
  "worse rival",
  "equal rival",
  "forbidden import",
] as const;
export type Clutter = (typeof clutters)[number];

export const platforms = ["moodle", "canvas", "gradescope", "github", "blackboard", "brightspace"] as const;
export type Platform = (typeof platforms)[number];

/** What can go wrong when a homework is delivered, and on which platforms. */
export const mishaps = {
  "stale table": ["moodle", "github"],
  "stale download": ["moodle"],
  "not judged again": platforms,
  "deadline moved": ["moodle", "canvas"],
  "no times": ["moodle", "canvas", "github"],
  "no column of groups": ["moodle", "canvas"],
  "email without a date": platforms,
  "email with a misspelt name": platforms,
  "email without an address": platforms,
} as const;
export type Mishap = keyof typeof mishaps;

export interface Homework {
  readonly nth: number;
  readonly name: string;
  readonly exercises: readonly string[];
  readonly platform: Platform;
  /** Everybody who takes part, alone unless the homework is done in groups. */
  readonly teams: readonly (readonly Person[])[];
  readonly hasGroups: boolean;
  readonly submissions: readonly Submission[];
  readonly mishap: Mishap | null;
}

/** An entry of the course file about one student and one homework. */
export interface Favour {
  readonly person: Person;
  readonly homework: Homework;
  /** `unsigned` is meant as `set`, but written as `points: 5`. */
  readonly kind: "extension" | "deduction" | "set" | "unsigned";
  /** The words with which Moodle's worksheet grants an extension, which the course file then lacks. */
  readonly status?: string;
}

/** An override, which the worksheet shows in a column instead of the status. */
export const dueDate = "Due date";
export const unknownStatus = "May submit by";

export interface Truth {
  readonly isTidy: boolean;
  readonly people: readonly Person[];
  /** The students on the final roster. */
  readonly enrolled: readonly Person[];
  readonly homework: readonly Homework[];
  readonly favours: readonly Favour[];
  readonly late: { readonly perDay: number; readonly most: number; readonly free: number };
}

const names = [
  "Asha Rao",
  "Wei Chen",
  "Zoë Müller",
  "Ben O'Neil",
  "Ольга Иванова",
  "Ana-María Nuñez",
  "Dev Rao",
  "राम शर्मा",
];
const exercises = [["ballots", "quorum"], ["acceptor"], ["learner"]];

export const keepsDrafts = (platform: Platform): boolean =>
  platform === "blackboard" || platform === "brightspace";

export const namesakesOf = (person: Person, people: readonly Person[]): readonly Person[] =>
  people.filter((other) => other !== person && other.name === person.name);

export function truthOf(seed: number): Truth {
  const random = createRandom(seed, "semester");
  const last = random.integer(1, 2);
  const isTidy = random.chance(0.3);
  const chosen = random.shuffle(names).slice(0, random.integer(3, 5));
  const all = random.chance(0.6) ? random.shuffle([...chosen, chosen[0]!]) : chosen;
  const people = all.map((name, nth): Person => ({
    name,
    email: `s${nth}@uni.example`,
    id: 5001 + nth,
    account: `user${nth}x`,
    from: nth === 0 && random.chance(0.4) ? 1 : 0,
    to: nth === 1 && !isTidy && random.chance(0.5) ? random.integer(0, last - 1) : last,
  }));
  const disorder = createRandom(seed, "clutter");
  const homework = exercises
    .slice(0, last + 1)
    .map((_, nth) => homeworkOf(nth, people, last, isTidy, random))
    .map((one) => (isTidy ? one : withClutter(one, disorder)));
  const enrolled = people.filter(({ to }) => to === last);
  const kinds = [
    "extension",
    "extension",
    "deduction",
    "set",
    ...(isTidy ? [] : ["unsigned" as const]),
  ] as const;
  const favours = enrolled
    .filter(() => random.chance(0.3))
    .map((person) => ({
      person,
      homework: random.pick(homework.slice(person.from)),
      kind: random.pick(kinds),
    }))
    .map((favour, nth): Favour => {
      const { platform, mishap } = favour.homework;
      if (favour.kind !== "extension" || platform !== "moodle" || mishap === "no times") return favour;
      return {
        ...favour,
        status:
          isTidy || disorder.chance(0.5)
            ? disorder.pick(["Extension granted until:", ...(nth === 0 ? [dueDate] : [])])
            : unknownStatus,
      };
    });
  const late = { perDay: random.integer(1, 3), most: random.integer(1, 4), free: random.integer(0, 4) };
  return { isTidy, people, enrolled, homework, favours, late };
}

/** Whether the homework is first graded at its deadline, before the late submissions arrive. */
export const isGradedEarly = ({ mishap }: Homework): boolean =>
  mishap === "stale table" || mishap === "stale download" || mishap === "not judged again";

function withClutter(homework: Homework, random: Random): Homework {
  if (isGradedEarly(homework)) return homework;
  // The instructor recognises a submission by a verdict, so one of its files has to keep its name.
  const possible = clutters.filter((kind) => kind !== "misnamed file" || homework.exercises.length > 1);
  const submissions = homework.submissions.map((one) =>
    !one.isEmail && !one.isDraft && random.chance(0.2) ? { ...one, clutter: random.pick(possible) } : one,
  );
  return { ...homework, submissions };
}

function homeworkOf(
  nth: number,
  people: readonly Person[],
  last: number,
  isTidy: boolean,
  random: Random,
): Homework {
  // If a file has nothing but the name, nobody could tell a student from a namesake who has left.
  const hasLostNamesake = people.some((one) => one.to < last && namesakesOf(one, people).length > 0);
  const platform = random.pick(platforms.filter((one) => one !== "brightspace" || !hasLostNamesake));
  const hasGroups = ["moodle", "canvas", "gradescope"].includes(platform) && random.chance(0.35);
  const possible = (Object.keys(mishaps) as Mishap[]).filter(
    (mishap) =>
      (mishaps[mishap] as readonly Platform[]).includes(platform) &&
      (hasGroups || mishap !== "no column of groups") &&
      !(
        hasLostNamesake &&
        (mishap === "email without an address" || (mishap === "no times" && platform === "moodle"))
      ),
  );
  const present = random.shuffle(people.filter(({ from, to }) => from <= nth && nth <= to));
  const teams = [...Map.groupBy(present, (_, place) => (hasGroups ? Math.floor(place / 2) : place)).values()];
  let serial = 100 * nth;
  const submit = (
    authors: readonly Person[],
    daysLate: number,
    kind: Partial<Submission> = {},
  ): Submission => ({
    serial: ++serial,
    authors,
    points: exercises[nth]!.map(() => random.integer(0, 10)),
    daysLate,
    isEmail: false,
    isDraft: false,
    ...kind,
  });
  const onPlatform = teams
    .filter((_, place) => place === 0 || random.chance(0.85))
    .flatMap((team) => {
      const daysLate = random.chance(0.4) ? random.integer(1, 6) : 0;
      const hasDraft = daysLate > 0 && random.chance(0.6);
      return [...(hasDraft ? [submit(team, 0, { isDraft: true })] : []), submit(team, daysLate)];
    });
  const emailDays = random.shuffle([0, 1, 2, 3, 4, 5, 6, 7, 8]);
  const emails = present
    .filter(() => random.chance(0.25))
    // The dates of two emails differ, so that namesakes never overwrite each other's file.
    .map((person, place) => submit([person], emailDays[place]!, { isEmail: true }));
  const mishap = !isTidy && random.chance(0.6) ? random.pick(possible) : null;
  return {
    nth,
    name: `hw${nth + 1}`,
    exercises: exercises[nth]!,
    platform,
    teams,
    hasGroups,
    // No platform has an opinion of an email, so nothing would show that its deadline has moved.
    submissions: [...onPlatform, ...(mishap === "deadline moved" ? [] : emails)],
    mishap,
  };
}

export const extensionDays = 3;
export const pointsSet = 5;
export const deduction = 2;

/** Tries every way to spend the free days, and every submission for each exercise. */
export function trueTotal(person: Person, { homework, favours, late }: Truth): number {
  const pointsIn = (its: Homework, free: number): number => {
    const favour = favours.find((one) => one.person === person && one.homework === its)?.kind;
    const submissions = its.submissions.filter(
      ({ authors, isDraft }) => authors.includes(person) && (!isDraft || keepsDrafts(its.platform)),
    );
    const each = its.exercises.map((_, place) => {
      const left = submissions.map(({ points, daysLate }) => {
        const paid = Math.max(0, daysLate - free - (favour === "extension" ? extensionDays : 0));
        return paid > late.most ? 0 : points[place]! - paid * late.perDay;
      });
      if (place === 0 && (favour === "set" || favour === "unsigned")) return pointsSet;
      return Math.max(0, Math.max(0, ...left) - (place === 0 && favour === "deduction" ? deduction : 0));
    });
    return each.reduce((sum, points) => sum + points);
  };
  const best = ([first, ...later]: readonly Homework[], free: number): number =>
    first === undefined
      ? 0
      : Math.max(
          ...Array.from({ length: free + 1 }, (_, used) => pointsIn(first, used) + best(later, free - used)),
        );
  return best(homework.slice(person.from), late.free);
}
