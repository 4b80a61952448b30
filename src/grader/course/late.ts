// Applies deadlines and late penalties to one student's attempts.
//
// A student has a budget of free late days for the whole course, and may have several attempts at an exercise. The best
// attempt depends on how many free days its homework gets, so `allocateFreeDays` solves this as a knapsack problem. For
// example, with one free day and two homeworks that are each a day late, the day goes to the one whose penalty is
// larger.
//
// Invariant: the allocation maximises the student's final points, and never uses more days than the budget.

import { attemptsOf, isHandedIn, withAttempts } from "../class/attempts.ts";
import { roundPoints } from "../class/grades.ts";
import type { Change, Grade, Marks, ClassReport } from "../class/schema.ts";
import type { Member } from "../class/roster.ts";
import { Deadline, type TimeReading } from "./deadline.ts";
import { disagreementOf } from "./disagreement.ts";
import type { Course, Homework, LateRule } from "./course.ts";
import type { Extension } from "./records.ts";
import { inferDayOrder, ambiguousReadings, type DayOrder } from "./times.ts";

/** One attempt at an exercise, with its points before any late penalty. */
export interface JudgedAttempt extends Pick<Marks, "judged" | "of"> {
  readonly grade: Grade;
  /** Applies the instructor's adjustments to the points that remain after the late penalty. */
  readonly adjusted: (points: number) => number;
}

export interface LateRules {
  readonly course: Course;
  /** This student's extensions. */
  readonly extensions: readonly Extension[];
  readonly order: DayOrder | null;
  /** Default: the earliest, which favours the student. */
  readonly reading?: TimeReading;
}

interface TimedAttempt extends JudgedAttempt {
  /** Days after the student's own deadline, rounded up. */
  readonly days: number;
  /** The student's own deadline in milliseconds, or null. Exercises with the same deadline form one homework. */
  readonly until: number | null;
  readonly notices: readonly Change[];
  readonly disagreement?: string | undefined;
  /** The rule of its homework, or else of the course. */
  readonly late: LateRule | null;
}

/** The attempt that counts for an exercise, and what the deadline changes for it. */
export interface Choice extends Pick<Marks, "freeDays"> {
  /** How the platform contradicts the course file about the lateness of any attempt. */
  readonly disagreement: string | undefined;
  /** Its index among the attempts. */
  readonly attempt: number;
  readonly changes: readonly Change[];
}

/** The attempts at one exercise. They share their deadline. */
type Attempts = readonly TimedAttempt[];

/**
 * Spends one student's free days and chooses among their attempts. Each depends on the other, so both are decided together.
 *
 * @param all the attempts at each exercise.
 * @returns a choice for each exercise that was handed in.
 */
export function chooseAttempts(
  all: readonly (readonly JudgedAttempt[])[],
  rules: LateRules,
): ReadonlyMap<string, Choice> {
  const arrivals = all
    .filter(([first]) => isHandedIn(first!.grade))
    .map((attempts): Attempts =>
      attempts.map((attempt) => ({
        ...computeLateness(attempt, rules),
        late: lateRuleFor(attempt.grade.exercise, rules.course),
      })),
    )
    .sort(([a], [b]) => (a!.until ?? Infinity) - (b!.until ?? Infinity));
  const homework = [...Map.groupBy(arrivals, ([first]) => first!.until ?? first!.grade.exercise).values()];
  const budget = rules.course.late?.free ?? 0;
  const allocated = allocateFreeDays(homework, budget);
  const chosen = homework.flatMap((together, index) =>
    together.map((attempts) => ({
      attempts,
      free: allocated[index]!,
      best: bestOf(attempts, allocated[index]!),
    })),
  );
  const use: FreeDays = {
    budget,
    sum: allocated.reduce((sum, days) => sum + days, 0),
    exercises: chosen.flatMap(({ best, free }) => (free > 0 && best.days > 0 ? best.grade.exercise : [])),
  };
  const freeDays = Object.fromEntries(
    chosen.flatMap(({ best: { grade, days }, free }) =>
      free > 0 && days > 0 ? [[homeworkOf(grade.exercise, rules.course)?.name ?? grade.exercise, free]] : [],
    ),
  );
  return new Map(
    chosen.map(({ attempts, best, free }) => [
      best.grade.exercise,
      {
        attempt: attempts.indexOf(best),
        disagreement: attempts.find(({ disagreement }) => disagreement)?.disagreement,
        changes: [...best.notices, ...penalties(best, free, use)],
        ...(best.days > 0 && use.sum > 0 && { freeDays }),
      },
    ]),
  );
}

const homeworkOf = (exercise: string, { homework }: Course): Homework | undefined =>
  homework.find(({ exercises }) => exercises.includes(exercise));

export const lateRuleFor = (exercise: string, course: Course): LateRule | null =>
  homeworkOf(exercise, course)?.late ?? course.late;

const pointsLeft = (attempt: TimedAttempt, free: number): number =>
  roundPoints(attempt.judged - costOf(attempt, free));

/** Of attempts with equal points, the one that is least late counts. */
const bestOf = (attempts: Attempts, free: number): TimedAttempt =>
  attempts.toSorted((a, b) => pointsLeft(b, free) - pointsLeft(a, free) || a.days - b.days)[0]!;

/**
 * Returns the number of free days for each homework that maximises the student's points. Ties go to the allocation that
 * uses the fewest days, and then to the one that favours earlier homework.
 */
function allocateFreeDays(homework: readonly (readonly Attempts[])[], budget: number): readonly number[] {
  /** For each number of days used, the best allocation over the homework so far. */
  let best: readonly Allocation[] = [{ cents: 0, free: [] }];
  for (const together of homework) {
    const longest = Math.max(...together.flat().map(({ days }) => days));
    const next: Allocation[] = [];
    for (const [used, before] of best.entries())
      for (let free = 0; free <= Math.min(longest, budget - used); free++) {
        const points = together
          .map((attempts) => bestOf(attempts, free))
          .map((attempt) => attempt.adjusted(pointsLeft(attempt, free)));
        const cents = points.reduce((sum, value) => sum + Math.round(value * 100), before.cents);
        if (cents >= (next[used + free]?.cents ?? 0))
          next[used + free] = { cents, free: [...before.free, free] };
      }
    best = next;
  }
  return best.reduce((leading, use) => (use.cents > leading.cents ? use : leading)).free;
}

interface Allocation {
  /** Hundredths of a point. Integers are used because a floating-point sum depends on its order. */
  readonly cents: number;
  /** The free days given to each homework. */
  readonly free: readonly number[];
}

/** The points that a late submission loses if `free` of its late days are free. */
function costOf({ days, judged, of, late }: TimedAttempt, free: number): number {
  if (late === null) return 0;
  const paid = Math.max(0, days - free);
  const { amount, isShare } = late.perDay;
  return paid > late.most ? judged : Math.min(judged, roundPoints(paid * amount * (isShare ? of : 1)));
}

/** How many days late each attempt at an exercise is. */
export const daysLateOf = (grade: Grade, rules: LateRules): readonly number[] =>
  attemptsOf(grade).map((attempt) => computeLateness({ grade: withAttempts(grade, [attempt]) }, rules).days);

function computeLateness<Attempt extends Pick<JudgedAttempt, "grade">>(
  attempt: Attempt,
  { course, extensions, order, reading }: LateRules,
): Attempt & Pick<TimedAttempt, "days" | "until" | "notices" | "disagreement"> {
  const { exercise, handedIn, onPlatform, extendedTo = [] } = attempt.grade;
  const deadline = Deadline.of(exercise, course, order);
  if (deadline === null)
    return {
      ...attempt,
      days: course.late !== null && handedIn?.isLate === true ? 1 : 0,
      until: null,
      notices: [],
      ...(onPlatform?.isLate === true &&
        lateRuleFor(exercise, course) !== null && {
          disagreement: `It is late in ${onPlatform.name}, but the course file has no deadline for it.`,
        }),
    };
  // An unreadable date from Moodle extends nothing. If that makes the student late, Moodle will disagree.
  const endOf = (text: string): number => deadline.endOf(text) ?? deadline.end;
  const longest = [
    ...extensions.filter((extension) => extension.exercises.includes(exercise)),
    ...extendedTo.map((until) => ({ until, because: "granted in Moodle" })),
  ]
    .sort((a, b) => endOf(b.until) - endOf(a.until))
    .find(({ until }) => endOf(until) > deadline.end);
  const until = longest === undefined ? deadline.end : endOf(longest.until);
  const extended = longest === undefined ? [] : [{ points: 0, because: extensionText(longest) }];
  // Canvas reports only that a submission missed the class's deadline, not when it arrived.
  if (handedIn?.at === undefined) {
    const isLate = handedIn?.isLate === true;
    return {
      ...attempt,
      days: isLate && longest === undefined ? 1 : 0,
      until,
      notices: isLate ? extended : [],
    };
  }
  const at = deadline.timeOf(handedIn.at, reading);
  if (at === null) {
    const because = `not known if late: the time "${handedIn.at}" cannot be read`;
    return { ...attempt, days: 0, until, notices: [{ points: 0, because }] };
  }
  const shared = Math.max(deadline.end, ...extendedTo.map(endOf));
  return {
    ...attempt,
    days: deadline.daysLate(at, until),
    until,
    notices: deadline.daysLate(at) > 0 ? extended : [],
    disagreement: onPlatform && disagreementOf(onPlatform, deadline, { at, until, shared }),
  };
}

/**
 * Returns a function that computes how many days late a time is, for the first of these exercises that has a deadline. The
 * function returns null if none has a deadline, or if the time is unreadable.
 */
export function createLatenessCalculator(
  course: Course | null,
  exercises: readonly string[],
  rows: readonly Member[],
): (time: string) => number | null {
  if (course === null) return () => null;
  const order = course.dates ?? inferDayOrder(rows.flatMap(({ handedInAt }) => handedInAt ?? []));
  const [deadline] = exercises.flatMap((slug) => Deadline.of(slug, course, order) ?? []);
  return (time) => {
    const at = deadline?.timeOf(time) ?? null;
    return at === null ? null : deadline!.daysLate(at);
  };
}

const extensionText = ({ until, because }: Pick<Extension, "until" | "because">): string =>
  `deadline extended to ${until}${because === null ? "" : `: ${because}`}`;

/** The free days that a student uses in the whole course. */
interface FreeDays {
  readonly budget: number;
  readonly sum: number;
  /** The exercises on which they are used. */
  readonly exercises: readonly string[];
}

function penalties(
  attempt: TimedAttempt,
  free: number,
  { budget, sum, exercises }: FreeDays,
): readonly Change[] {
  const { grade, days, late } = attempt;
  if (days === 0) return [];
  const isCounted = grade.handedIn?.at !== undefined;
  const lateness = isCounted
    ? `handed in ${days} ${days === 1 ? "day" : "days"} late`
    : "handed in late, the platform does not say how much: one day";
  if (late === null) return [{ points: 0, because: lateness }];
  const isOver = days - free > late.most ? `; at most ${late.most} are allowed` : "";
  const where = free > 0 ? "" : ` for ${exercises.join(", ")}`;
  const used = sum === 0 ? "" : `; ${sum} of ${budget} free late days used${where}`;
  const because = `${lateness}${sum === 0 ? "" : freeDaysText(Math.min(free, days), days)}${isOver}${used}`;
  return [{ points: 0 - costOf(attempt, free), because }];
}

function freeDaysText(free: number, days: number): string {
  if (free === 0) return ", not free";
  if (free < days) return `, ${free} of them free`;
  return days === 1 ? ", on a free day" : days === 2 ? ", both free" : ", all free";
}

/**
 * The day/month order of the class's dates, from the course file or inferred from an unambiguous date such as
 * 13/12/2026.
 *
 * @throws RangeError if a submission time that matters for a deadline stays ambiguous.
 */
export function dayOrderOf(report: ClassReport, course: Course, members: readonly Member[]): DayOrder | null {
  if (course.dates !== null) return course.dates;
  const timed = withDeadline(report, course).flatMap((grade) =>
    attemptsOf(grade).flatMap(({ handedIn }) =>
      handedIn?.at === undefined ? [] : { student: grade.student, at: handedIn.at },
    ),
  );
  const order = inferDayOrder([
    ...timed.map(({ at }) => at),
    ...members.flatMap(({ handedInAt }) => handedInAt ?? []),
  ]);
  const unclear = timed.find(({ at }) => ambiguousReadings(at) !== null);
  if (order !== null || unclear === undefined) return order;
  const { student, at } = unclear;
  throw new RangeError(
    `${student}'s submission time "${at}" could mean ${ambiguousReadings(at)!.join(" or ")}, and no other row settles it. ` +
      `Write "dates: day first" or "dates: month first" in ${course.file}.`,
  );
}

/** The submitted grades of exercises that have a deadline. */
const withDeadline = ({ grades }: ClassReport, { deadlines }: Course): readonly Grade[] =>
  grades.filter(({ exercise, result }) => deadlines.has(exercise) && result.kind !== "not handed in");
