/**
 * Keeps the last report on a project across a reload. It goes into `sessionStorage`, because a failing run can take megabytes,
 * which must not compete with unsaved work for the quota of `localStorage`.
 */
import * as v from "valibot";
import type { CheckResult, Exercise } from "../../host/exercises.ts";

/** The judge's latest report, and the text that it applies to. */
export interface JudgedSolution {
  readonly report: CheckResult;
  readonly text: string;
}

const reportOutline = v.union([
  v.object({
    kind: v.literal("judged"),
    cases: v.array(v.object({ name: v.string() })),
    remarks: v.array(v.string()),
  }),
  v.object({ kind: v.literal("not judged"), sentence: v.string() }),
]);

const stored = v.pipe(
  v.string(),
  v.parseJson(),
  v.object({
    attempts: v.number(),
    text: v.string(),
    report: v.custom<CheckResult>((report) => v.is(reportOutline, report)),
  }),
);

const keyOf = ({ slug, solution }: Exercise): string => `paxoslab:report:${slug}:${solution.place}`;

/** Null if there is no report, or if the solution has since been checked elsewhere, such as in a terminal. */
export function loadReport(exercise: Exercise): JudgedSolution | null {
  const found = v.safeParse(
    stored,
    withStorage((storage) => storage.getItem(keyOf(exercise))),
  );
  return found.success && found.output.attempts === exercise.progress.attempts ? found.output : null;
}

/** A report that exceeds the quota is stored without its runs. */
export function storeReport(exercise: Exercise, answer: JudgedSolution, attempts: number): void {
  const store = (hasRuns: boolean): boolean => {
    const text = JSON.stringify({ ...answer, attempts }, (key, value: unknown) =>
      key === "run" && !hasRuns ? null : value,
    );
    return withStorage((storage) => storage.setItem(keyOf(exercise), text)) !== null;
  };
  if (!store(true) && !store(false)) forgetReport(exercise);
}

export function forgetReport(exercise: Exercise): void {
  withStorage((storage) => storage.removeItem(keyOf(exercise)));
}

/** Returns null if the storage is full or blocked, in which case the learner can get the report by checking again. */
function withStorage<T>(use: (storage: Storage) => T): T | null {
  try {
    return use(sessionStorage);
  } catch (error) {
    if (error instanceof DOMException || sessionStorage === null) return null;
    throw error;
  }
}
