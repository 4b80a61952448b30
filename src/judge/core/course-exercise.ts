import * as v from "valibot";
import { sameData } from "../../protocols/core/index.ts";
import { addToCatalogue, type PackedExercise } from "./catalogue.ts";
import { checksOf, type CourseCase, type Functions } from "./course-check.ts";
import { variationsOf, exerciseOfFunctions, type Exercise, type AnyExercise } from "./exercise.ts";
import { inProcess, type Question, type Subject } from "./subject.ts";
import { checksCalled } from "./points.ts";
import { anyPort } from "./port.ts";
import { show, callText } from "./sentences.ts";
import { judge } from "./judge.ts";
import { complaint, isPass } from "./verdict.ts";

/** A course's own exercise: the default export of `judge.ts` in its folder. */
export interface CourseExercise<Solution extends object = Functions> {
  readonly title: string;
  /** The reference solution. Submissions must export the same functions. */
  readonly solution: Solution;
  readonly cases: readonly CourseCase<Solution>[];
  /** Planted bugs by name, each with the functions that differ from the reference. Each of them must fail a check. */
  readonly wrong: Readonly<Record<string, Partial<Solution>>>;
  /** Unusual but correct solutions, which must pass every check. */
  readonly right?: Readonly<Record<string, Partial<Solution>>>;
}

const aFunction = v.custom<(...args: never[]) => unknown>(
  (value) => typeof value === "function",
  "expected a function",
);
const functions = v.custom<Functions>(
  (value) => typeof value === "object" && value !== null,
  "expected an object of functions",
);

const schema = v.object({
  title: v.string(),
  solution: functions,
  cases: v.pipe(
    v.array(
      v.object({
        name: v.string(),
        points: v.pipe(v.number(), v.integer(), v.minValue(0)),
        needs: v.optional(v.array(v.string())),
        why: v.string(),
        hint: v.optional(v.pipe(v.number(), v.integer(), v.minValue(1))),
        run: aFunction,
      }),
    ),
    v.check((cases) => cases.some(({ points }) => points > 0), "at least one case must have points"),
  ),
  wrong: v.record(v.string(), functions),
  right: v.optional(v.record(v.string(), functions), {}),
});

/**
 * Adds a course's own exercise to the catalogue of this process.
 *
 * @throws RangeError if the script's default export is not a {@link CourseExercise}.
 */
export async function addCourseExercise(packed: PackedExercise): Promise<void> {
  const { slug, script } = packed;
  const url = `data:text/javascript;charset=utf-8,${encodeURIComponent(script)}`;
  const { default: exported } = (await import(url)) as { readonly default?: unknown };
  const parsed = v.safeParse(schema, exported);
  if (!parsed.success) {
    const [issue] = parsed.issues;
    const field = fieldText(exported, v.getDotPath(issue));
    throw new RangeError(`${slug}/judge.ts: ${field}: ${issue.message}.`);
  }
  const exercise = exerciseOf(slug, parsed.output as unknown as CourseExercise);
  for (const { name, needs = [] } of exercise.cases) {
    const others = exercise.cases.filter((one) => one.name !== name);
    const unclear = needs.find((need) => checksCalled(need, others).length !== 1);
    if (unclear !== undefined)
      throw new RangeError(
        `${slug}/judge.ts: needs of the case “${name}”: “${unclear}” must name exactly one other case.`,
      );
  }
  addToCatalogue({
    slug,
    title: parsed.output.title,
    lesson: "",
    task: "",
    minutes: 0,
    after: [],
    packed,
    load: () => Promise.resolve({ exercise }),
  });
}

/** Turns `cases.3.points` into `points of the case “counts from 1”`. */
function fieldText(exported: unknown, path: string | null): string {
  if (path === null) return "its default export";
  const [, nth, field] = /^cases\.(\d+)\.(\w+)$/.exec(path) ?? [];
  const { cases } = exported as { readonly cases: readonly { readonly name?: unknown }[] };
  const name = nth === undefined ? undefined : cases[Number(nth)]?.name;
  return typeof name === "string" ? `${field} of the case “${name}”` : path;
}

function exerciseOf(
  slug: string,
  { solution, cases, wrong, right = {} }: CourseExercise,
): Exercise<Functions, Functions> {
  const names = Object.keys(solution).filter((name) => typeof solution[name] === "function");
  return exerciseOfFunctions<Functions>(slug, {
    answers: Object.fromEntries(names.map((name) => [name, v.any()])),
    cases: checksOf(cases, solution),
    mutants: variationsOf(solution, wrong),
    variants: [{ name: "the solution", module: solution }, ...variationsOf(solution, right)],
  });
}

/** Students get different questions, so the checks must work with any seed. */
const seeds = [1, 2, 3, 4, 5, 6, 7, 8, 9, 10];

/** Lists the planted bugs that pass and the correct solutions that fail, each with the reason. */
export function misjudged(exercise: AnyExercise): readonly string[] {
  const subjectOf = (module: object): Subject => inProcess(anyPort(exercise.port), module);
  const passes = (subject: Subject, seed: number): boolean =>
    isPass(judge(exercise, subject, { seed, until: "first failure" }));
  const right = (exercise.variants ?? []).flatMap(({ name, module }) =>
    seeds.every((seed) => passes(subjectOf(module), seed))
      ? []
      : [`“${name}” is correct but loses points${complaintAbout(exercise, module)}`],
  );
  const solution = exercise.variants?.[0]?.module;
  const wrong = exercise.mutants.flatMap(({ name, module }) => {
    const asked: Question[] = [];
    const noting = (subject: Subject): Subject => ({
      ask(question) {
        asked.push(question);
        return subject.ask(question);
      },
    });
    const missing = seeds.filter((seed) => passes(subjectOf(module), seed));
    if (missing.length === 0) return [];
    passes(noting(subjectOf(module)), missing[0]!);
    const when =
      missing.length === seeds.length
        ? ""
        : ` with ${missing.length} of ${seeds.length} seeds, such as ${missing[0]}`;
    const reason = solution === undefined ? "" : whyMissed(asked, subjectOf(module), subjectOf(solution));
    return [`“${name}” is wrong but gets all points${when}${reason}`];
  });
  return [...right, ...wrong];
}

/** The feedback of the first check that rejects a correct solution, as the end of a sentence. */
function complaintAbout(exercise: AnyExercise, module: object): string {
  for (const seed of seeds) {
    const { cases } = judge(exercise, inProcess(anyPort(exercise.port), module), { seed });
    const failed = cases.find(({ outcome }) => outcome.kind !== "passed");
    if (failed !== undefined)
      return `: “${failed.name}” says: ${complaint(failed.outcome)!.replace(/\.$/, "")}`;
  }
  return "";
}

/** Explains why a planted bug passed: quotes a wrong answer that no check rejected, or else says that no call exposed the bug. */
function whyMissed(asked: readonly Question[], wrong: Subject, right: Subject): string {
  // Stops at the first difference, after which the arguments may hold state that the reference cannot read.
  for (const question of asked) {
    const [actual, expected] = [wrong.ask(question), right.ask(question)];
    if (!sameData(actual, expected))
      return `: no check notices that ${callText(question.call, question.args)} returns ${show(actual, 80)} instead of ${show(expected, 80)}`;
  }
  const [first] = asked;
  return first === undefined
    ? ": no check calls the solution"
    : `: no call exposes its bug, so add one that always does; the first call is ${callText(first.call, first.args)}`;
}
