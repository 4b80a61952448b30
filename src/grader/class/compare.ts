/** The differences between two gradings of a class, each with its cause. */
import { earnedPoints, type Verdict } from "../../judge/core/index.ts";
import { isCap, marksOf, pointsIn, ruleOf, timeText } from "./grades.ts";
import type { ClassReport, Grade, Marks, Points } from "./schema.ts";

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
  const hasOtherJudge = differences.some(({ because }) =>
    [otherJudge, otherRule].some((cause) => because?.includes(cause)),
  );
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

const otherRule = "the earlier points were given by";
const otherJudge = "another version of the judge";
const otherJudgeNote =
  "The earlier report comes from another version of paxoslab, whose judge ran different checks. " +
  "To hold everybody to the same standard, grade the whole class with one version.";

/** The reasons why two grades differ, derived only from the grades themselves. */
function causesOf(then: Grade, now: Grade, isOtherVersion: boolean): readonly string[] {
  const causes = [...causesInVerdict(then, now, isOtherVersion), ...causesInRule(then, now)];
  if ((then.marks === undefined) !== (now.marks === undefined))
    return [...causes, "only one of the gradings had a course file"];
  if (now.marks === undefined) return causes;
  const all = [...causes, ...causesInRules(then, now)];
  // A penalty also changes whenever the verdict does, so its amount is blamed only if no other cause was found.
  return all.length > 0 ? all : ["the amount of a late penalty or an adjustment has changed"];
}

function causesInVerdict(then: Grade, now: Grade, isOtherVersion: boolean): readonly string[] {
  const [before, after] = [verdictOf(then), verdictOf(now)];
  if (before === null || after === null)
    return then.result.kind === now.result.kind ? [] : [`was ${then.result.kind}, is now ${now.result.kind}`];
  if (outcomesOf(before) === outcomesOf(after)) return [];
  if (then.file && now.file && then.file.sha256 !== now.file.sha256) return ["another file was submitted"];
  if (before.rule !== after.rule) return [];
  const suspects = [
    ...(isOtherVersion ? [otherJudge] : []),
    ...(before.seed === after.seed ? [] : ["another seed"]),
    ...(then.file && now.file ? [] : ["another file"]),
  ];
  const checks = `the checks that passed were worth ${earnedPoints(before)} of ${before.of}, now ${earnedPoints(after)} of ${after.of}`;
  return [suspects.length === 0 ? checks : `${checks}, with ${suspects.join(" or ")}`];
}

function causesInRule(then: Grade, now: Grade): readonly string[] {
  const [before, after] = [verdictOf(then), verdictOf(now)];
  if (before === null || after === null) return [];
  if (ruleOf(before) !== ruleOf(after)) return [`${otherRule} ${ruleOf(before)}`];
  const capOf = (grade: Grade): string | undefined => marksOf(grade).changes.find(isCap)?.because;
  const isSame =
    capOf(then) === capOf(now) &&
    (outcomesOf(before) !== outcomesOf(after) || before.points === after.points);
  return isSame ? [] : ["the cap for unsafe solutions has changed"];
}

const verdictOf = ({ result }: Grade): Verdict | null => (result.kind === "judged" ? result.verdict : null);

/** A fingerprint of a verdict's outcomes. It omits the names of the checks, which another version may have reworded. */
const outcomesOf = ({ cases, disqualified }: Verdict): string =>
  JSON.stringify([
    disqualified === null,
    cases.map(({ of, credit, outcome }) => [of, credit, outcome.kind === "passed"]),
  ]);

function causesInRules(then: Grade, now: Grade): readonly string[] {
  const [before, after] = [marksOf(then), marksOf(now)];
  const [from, to] = [withMoreFreeDays(before, after), withMoreFreeDays(after, before)];
  const [dropped, added] = [reasonsOnlyIn(before, after), reasonsOnlyIn(after, before)];
  const [was, is] = [timeText(then), timeText(now)];
  const isJudged = verdictOf(then) !== null && verdictOf(now) !== null;
  return [
    before.of !== after.of && before.of > 0 && after.of > 0 && "the maximum has changed",
    isJudged &&
      verdictOf(then)!.rule === verdictOf(now)!.rule &&
      before.of === after.of &&
      before.cases?.join() !== after.cases?.join() &&
      "the weights have changed",
    isJudged && was !== is && `the submission time was ${was ?? "unknown"}, is now ${is ?? "unknown"}`,
    from !== "" && to !== "" && `free late days moved from ${from} to ${to}`,
    dropped !== "" && `no longer applied: ${dropped}`,
    added !== "" && `newly applied: ${added}`,
  ].filter((cause) => cause !== false);
}

/** The homework that has more free late days in the first grading than in the second. */
const withMoreFreeDays = ({ freeDays = {} }: Marks, other: Marks): string =>
  Object.entries(freeDays)
    .flatMap(([homework, days]) => (days > (other.freeDays?.[homework] ?? 0) ? homework : []))
    .join(", ");

/** Quotes the reasons that only the first grading has for changing the points, except for the cap. */
const reasonsOnlyIn = ({ changes }: Marks, other: Marks): string =>
  changes
    .filter((change) => !isCap(change) && !other.changes.some(({ because }) => because === change.because))
    .map(({ because }) => `“${because}”`)
    .join(", ");
