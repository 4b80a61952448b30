/**
 * Course files and stored reports refer to an exercise's checks by name, and the names have changed since release 0.2.0.
 * released-checks.json lists the names of that release, and under `nameIn040` each name of release 0.4.0 that has changed since.
 *
 * Invariant: a check keeps its position when it is renamed, and new checks come last, so the position links its two names.
 */
import { loadedExercise, type CaseResult, type Verdict } from "../../judge/core/index.ts";
import table from "./released-checks.json" with { type: "json" };

interface Check {
  readonly name: string;
  readonly isRun?: boolean;
  readonly nameIn040?: string;
}

const released: ReadonlyMap<string, readonly Check[]> = new Map(Object.entries(table));

/** An exercise's checks in release 0.2.0, or its current checks if that release lacked the exercise, as for a custom one. */
const releasedChecks = (exercise: string): readonly Check[] =>
  released.get(exercise) ?? loadedExercise(exercise).cases;

const checksIn040 = (exercise: string): readonly Check[] =>
  loadedExercise(exercise).cases.map(({ name }, index) => ({
    name: released.get(exercise)?.[index]?.nameIn040 ?? name,
  }));

/** The position of each check of a verdict among today's checks, or -1 for one that only a release before 0.2.0 had. */
function positionsOf(exercise: string, cases: readonly CaseResult[]): readonly number[] {
  const fits = (checks: readonly Check[]): boolean =>
    cases.every(({ name }, index) => name === checks[index]?.name);
  const checks =
    [loadedExercise(exercise).cases, checksIn040(exercise)].find(fits) ?? releasedChecks(exercise);
  return cases.map(({ name }) => checks.findIndex((check) => check.name === name));
}

/** A course's weight for each check, or null where it keeps the judge's. */
export type Weights = readonly (number | null)[];

/**
 * The course's weights for today's checks.
 *
 * @param written the weights in the course file, each keyed by a substring of a check's name.
 * @throws RangeError if a substring does not identify exactly one check, or if all weights are 0.
 */
export function weightsFor(exercise: string, written: ReadonlyMap<string, number>): Weights {
  const { cases } = loadedExercise(exercise);
  const weights = cases.map((): number | null => null);
  for (const [part, weight] of written) weights[indexOfCheck(part, exercise)] = weight;
  if (cases.some(({ points }, index) => (weights[index] ?? points) > 0)) return weights;
  throw new RangeError(`weights of ${exercise}: at least one check must count.`);
}

/** The same for the checks of a verdict, which may come from another release. */
export const weightsIn = (
  { exercise, cases }: Pick<Verdict, "exercise" | "cases">,
  weights: Weights,
): Weights => positionsOf(exercise, cases).map((position) => weights[position] ?? null);

/**
 * Finds the check whose name contains `part`. The released names are tried first, so that an existing course file
 * keeps its meaning.
 */
function indexOfCheck(part: string, exercise: string): number {
  const { cases } = loadedExercise(exercise);
  const [before, now] = [matches(part, releasedChecks(exercise)), matches(part, cases)];
  const older = (indices: readonly number[]): readonly number[] =>
    indices.filter((index) => index < releasedChecks(exercise).length);
  const unique = [before, older(matches(part, checksIn040(exercise))), older(now), now].find(
    (indices) => indices.length === 1,
  );
  if (unique !== undefined) return unique[0]!;
  const candidates = now.length > 0 ? now : before;
  const listed = cases.filter((_, index) => candidates.length === 0 || candidates.includes(index));
  const list = listed.map(({ name }) => `\n  ${name}`).join("");
  throw new RangeError(
    candidates.length === 0
      ? `weights: ${exercise} has no check "${part}". Its checks are:${list}`
      : `weights: "${part}" matches several checks of ${exercise}:${list}`,
  );
}

/** The index of the check with exactly this name, or else the indices of all whose names contain it. */
function matches(part: string, checks: readonly Check[]): readonly number[] {
  const normalised = (text: string): string => text.toLowerCase().replaceAll("’", "'");
  const names = checks.map(({ name }) => normalised(name));
  const exact = names.indexOf(normalised(part));
  return exact === -1
    ? names.flatMap((name, index) => (name.includes(normalised(part)) ? index : []))
    : [exact];
}

/** In a stored verdict, the name of the first failed check that ran the whole protocol. Null if there is none. */
export function failedRunOf(exercise: string, cases: readonly CaseResult[]): string | null {
  const runs = releasedChecks(exercise).flatMap(({ name, isRun }) => (isRun === true ? name : []));
  return cases.find(({ name, outcome }) => outcome.kind === "failed" && runs.includes(name))?.name ?? null;
}
