/** The differences between two gradings of a class, each with its cause. */
import { earnedPoints, type Verdict } from "../../../course/judge/index.ts";
import { isCap, marksOf, pointsIn } from "./grades.ts";
import type { ClassReport, Grade, Points } from "./schema.ts";

/**
 * Compares a report with an earlier one, which may have a different seed, and records the differences in points in `compared`.
 * Only exercises that are in both reports are compared.
 */
export function comparedWith(report: ClassReport, earlier: ClassReport): ClassReport {
  const shared = report.exercises.filter((exercise) => earlier.exercises.includes(exercise));
  const [before, after] = [byKey(earlier), byKey(report)];
  const isOtherVersion = earlier.paxoslab !== report.paxoslab;
  const differences = [...new Set([...after.keys(), ...before.keys()])].flatMap((key) => {
    const [then, now] = [before.get(key), after.get(key)];
    const { student, exercise } = (now ?? then)!;
    const difference = { student, exercise, before: pointsIn(then), after: pointsIn(now) };
    if (!shared.includes(exercise) || countedPoints(difference.before) === countedPoints(difference.after))
      return [];
    const causes = then && now ? causesOf(then, now, isOtherVersion) : [];
    return [{ ...difference, ...(causes.length > 0 && { because: causes.join("; ") }) }];
  });
  const hasOtherJudge = differences.some(({ because }) => because?.includes(otherJudge));
  return {
    ...report,
    compared: { seed: earlier.seed, differences, ...(hasOtherJudge && { note: otherJudgeNote }) },
  };
}

const byKey = ({ grades }: ClassReport): ReadonlyMap<string, Grade> =>
  new Map(
    grades.map((grade) => [JSON.stringify([grade.handedInAs ?? grade.student, grade.exercise]), grade]),
  );

/** Null for an excused exercise, so that being excused does not compare equal to scoring 0. */
const countedPoints = (points: Points | null): number | null =>
  points?.of === 0 ? null : (points?.points ?? 0);

const otherJudge = "another version of the judge";
const otherJudgeNote =
  "The earlier report comes from another version of paxoslab, whose judge ran different checks. " +
  "To hold everybody to the same standard, grade the whole class with one version.";

/** The reasons why two grades differ, derived only from the grades themselves. */
function causesOf(then: Grade, now: Grade, isOtherVersion: boolean): readonly string[] {
  const causes = [...causesInVerdict(then, now, isOtherVersion), ...causesInCap(then, now)];
  if ((then.marks === undefined) !== (now.marks === undefined))
    return [...causes, "only one of the gradings had a course file"];
  // Even with the same rules, the final points can differ because of the amount of a penalty. A percentage penalty also
  // changes whenever the verdict does, so in that case the rules are blamed only if no other cause was found.
  const hasOtherRules = now.marks !== undefined && (rulesOf(then) !== rulesOf(now) || causes.length === 0);
  return hasOtherRules ? [...causes, "the course's rules apply differently"] : causes;
}

function causesInVerdict(then: Grade, now: Grade, isOtherVersion: boolean): readonly string[] {
  const [before, after] = [verdictOf(then), verdictOf(now)];
  if (before === null || after === null)
    return then.result.kind === now.result.kind ? [] : [`was ${then.result.kind}, is now ${now.result.kind}`];
  if (outcomesOf(before) === outcomesOf(after)) return [];
  if (then.file && now.file && then.file.sha256 !== now.file.sha256) return ["another file was submitted"];
  const suspects = [
    ...(isOtherVersion ? [otherJudge] : []),
    ...(before.seed === after.seed ? [] : ["another seed"]),
    ...(then.file && now.file ? [] : ["another file"]),
  ];
  const checks = `the checks that passed were worth ${earnedPoints(before)} of ${before.of}, now ${earnedPoints(after)} of ${after.of}`;
  return [suspects.length === 0 ? checks : `${checks}, with ${suspects.join(" or ")}`];
}

function causesInCap(then: Grade, now: Grade): readonly string[] {
  const [before, after] = [capOf(then), capOf(now)];
  if (before === after) return [];
  if (after === null) return ["the cap for unsafe solutions no longer applies"];
  if (before !== null) return ["the cap for unsafe solutions has changed"];
  return verdictOf(then)?.harm === undefined
    ? ['unsafe solutions are capped now, which "unsafe: 100%" in the course file turns off']
    : ["the cap for unsafe solutions now applies"];
}

/** The percentage at which the grade was capped, by the course or by the judge; null if no cap cost points. */
function capOf(grade: Grade): number | null {
  const { judged, of, changes } = marksOf(grade);
  const cap = changes.find(isCap);
  if (cap !== undefined) return Math.round((100 * (judged + cap.points)) / of);
  const verdict = verdictOf(grade);
  if (verdict === null || verdict.points >= earnedPoints(verdict)) return null;
  return Math.round((100 * verdict.points) / verdict.of);
}

const verdictOf = ({ result }: Grade): Verdict | null => (result.kind === "judged" ? result.verdict : null);

/** A fingerprint of a verdict's outcomes. It omits the names of the checks, which another version may have reworded. */
const outcomesOf = ({ cases, disqualified }: Verdict): string =>
  JSON.stringify([disqualified === null, cases.map(({ of, outcome }) => [of, outcome.kind === "passed"])]);

/** A fingerprint of the rules applied: the scale, the weights, and the reasons for all changes except the cap. */
function rulesOf(grade: Grade): string {
  const { of, cases, changes } = marksOf(grade);
  return JSON.stringify([of, cases, changes.flatMap((change) => (isCap(change) ? [] : change.because))]);
}
