/** Finds the grades that would differ if a submission time were read in another way that fits what is known about it. */
import { formatCount } from "../../text/index.ts";
import { attemptsOf, isHandedIn } from "../class/attempts.ts";
import { roundPoints, totalOf } from "../class/grades.ts";
import type { Grade } from "../class/schema.ts";
import { daysLateOf, type LateRules } from "./late.ts";
import { zoneData } from "./zone-data.ts";

const explanations = {
  latest: (time: string, points: string) =>
    `"${time}" was read as early as possible. At the latest, the student would have ${points}.`,
  "newer zone data": (time: string, points: string) =>
    `"${time}" was converted with the time zone data ${zoneData()}, which may be out of date. An hour earlier, the student would have ${points}.`,
};

/**
 * Marks one student's grades, and notes where their total rests on a guess about a time. Lateness never adds points, so if the
 * ends of every interval give the same total, so does every time between them.
 *
 * @param mark applies the course's rules to all of the student's grades, which share the free late days.
 */
export function withUncertainTimes(
  rules: LateRules,
  mark: (rules: LateRules) => readonly Grade[],
): readonly Grade[] {
  const grades = mark(rules);
  const uncertain = new Map<Grade, string>();
  for (const reading of ["newer zone data", "latest"] as const) {
    const other = { ...rules, reading };
    const times = grades.filter(isHandedIn).flatMap((grade) => {
      const [days, otherDays] = [daysLateOf(grade, rules), daysLateOf(grade, other)];
      const attempt = attemptsOf(grade).find((_, index) => days[index] !== otherDays[index]);
      return attempt === undefined ? [] : { grade, time: attempt.handedIn!.at! };
    });
    const change = times.length === 0 ? 0 : roundPoints(totalOf(mark(other)).points - totalOf(grades).points);
    if (change === 0) continue;
    const points = `${formatCount(Math.abs(change), "point")} ${change > 0 ? "more" : "less"}`;
    for (const { grade, time } of times) uncertain.set(grade, explanations[reading](time, points));
  }
  return grades.map((grade) =>
    uncertain.has(grade)
      ? { ...grade, marks: { ...grade.marks!, uncertainTime: uncertain.get(grade)! } }
      : grade,
  );
}
