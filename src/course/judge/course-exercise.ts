import * as v from "valibot";
import { sameData, type Random } from "../../protocols/core/index.ts";
import { addToCatalogue, type PackedExercise } from "./catalogue.ts";
import { variationsOf, exerciseOfFunctions, type Case, type Exercise, type AnyExercise } from "./exercise.ts";
import { thrown, Misbehaviour, misbehaviourIn, inProcess, type Question, type Subject } from "./subject.ts";
import { anyPort } from "./port.ts";
import { show, callText } from "./sentences.ts";
import { judge } from "./judge.ts";
import { complaint, isPass } from "./verdict.ts";

/** Functions from plain data to plain data: what a solution exports. */
export type Functions = Readonly<Record<string, (...args: never[]) => unknown>>;

/** An exercise of a course's own, as `judge.ts` in its folder exports it by default. */
export interface CourseExercise<Solution extends object = Functions> {
  readonly title: string;
  /** A right solution. What it exports, submissions must export. */
  readonly solution: Solution;
  readonly cases: readonly CourseCase<Solution>[];
  /** Planted bugs by their names: the functions that differ from those of the solution. The cases must find each of them. */
  readonly wrong: Readonly<Record<string, Partial<Solution>>>;
  /** Unusual and right: the cases must find nothing. */
  readonly right?: Readonly<Record<string, Partial<Solution>>>;
}

export interface CourseCase<Solution extends object> {
  /** What a right solution does: "counts from 1". */
  readonly name: string;
  readonly points: number;
  /** One sentence for students who fail it. */
  readonly why: string;
  /** The number of the hint in the README that helps with it: 2 for "Hint 2". */
  readonly hint?: number;
  /** Asks the submission, and says in a sentence what is wrong; null if nothing is. */
  readonly run: (submission: Solution, random: Random) => string | null;
}

const aFunction = v.custom<(...args: never[]) => unknown>(
  (value) => typeof value === "function",
  "a function is expected",
);
const functions = v.custom<Functions>(
  (value) => typeof value === "object" && value !== null,
  "functions by their names are expected",
);

const schema = v.object({
  title: v.string(),
  solution: functions,
  cases: v.pipe(
    v.array(
      v.object({
        name: v.string(),
        points: v.pipe(v.number(), v.integer(), v.minValue(1)),
        why: v.string(),
        hint: v.optional(v.pipe(v.number(), v.integer(), v.minValue(1))),
        run: aFunction,
      }),
    ),
    v.minLength(1),
  ),
  wrong: v.record(v.string(), functions),
  right: v.optional(v.record(v.string(), functions), {}),
});

/**
 * Makes an exercise of a course known to this process, under its slug, like those of the package.
 *
 * @throws RangeError in a sentence if the script exports something else than a {@link CourseExercise}.
 */
export async function addCourseExercise(packed: PackedExercise): Promise<void> {
  const { slug, script } = packed;
  const url = `data:text/javascript;charset=utf-8,${encodeURIComponent(script)}`;
  const { default: exported } = (await import(url)) as { readonly default?: unknown };
  const parsed = v.safeParse(schema, exported);
  if (!parsed.success) {
    const [issue] = parsed.issues;
    const place = placeIn(exported, v.getDotPath(issue));
    throw new RangeError(`${slug}/judge.ts: ${place}: ${issue.message}.`);
  }
  const exercise = exerciseOf(slug, parsed.output as unknown as CourseExercise);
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

/** `cases.3.points` is `points of the case “counts from 1”`, if that has a name. */
function placeIn(exported: unknown, path: string | null): string {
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
    cases: cases.map((one) => caseOf(one, solution)),
    mutants: variationsOf(solution, wrong),
    variants: [{ name: "the solution", module: solution }, ...variationsOf(solution, right)],
  });
}

function caseOf(
  { name, points, why, hint, run }: CourseCase<Functions>,
  solution: Functions,
): Case<Functions> {
  return {
    name,
    points,
    why,
    ...(hint !== undefined && { hint }),
    run(submission, random) {
      try {
        return run(ofTheSameKind(submission, solution), random);
      } catch (error) {
        if (misbehaviourIn(error) !== null) throw error;
        // The solution passes: what the case cannot work with is an answer of another shape.
        const sentence = `An answer is of another shape than the solution's (${thrown(error)}).`;
        throw new Misbehaviour("answers the wrong shape", sentence, { cause: error });
      }
    },
  };
}

/** The submission's functions. They throw where the solution answers the same question with another kind of data. */
function ofTheSameKind(submission: Functions, solution: Functions): Functions {
  const checked = Object.entries(submission).map(([name, ask]) => [
    name,
    (...args: never[]) => {
      const answer = ask(...args);
      const [got, wanted] = [kindOf(answer), kindOf(solution[name]!(...args))];
      if (got === wanted || got === "null" || wanted === "null") return answer;
      const sentence = `${name} answers ${show(answer, 160)}: expected ${wanted}, received ${got}.`;
      throw new Misbehaviour("answers the wrong shape", sentence);
    },
  ]);
  return Object.fromEntries(checked) as Functions;
}

const kindOf = (answer: unknown): string =>
  answer === null ? "null" : Array.isArray(answer) ? "array" : typeof answer;

/** Students get different questions, and each of them must be judged rightly. */
const seeds = [1, 2, 3, 4, 5, 6, 7, 8, 9, 10];

/** Planted bugs that pass, and right solutions that do not, each with the reason. */
export function misjudged(exercise: AnyExercise): readonly string[] {
  const subjectOf = (module: object): Subject => inProcess(anyPort(exercise.port), module);
  const passes = (subject: Subject, seed: number): boolean =>
    isPass(judge(exercise, subject, { seed, until: "first failure" }));
  const right = (exercise.variants ?? []).flatMap(({ name, module }) =>
    seeds.every((seed) => passes(subjectOf(module), seed))
      ? []
      : [`“${name}” is right and loses points${complaintAbout(exercise, module)}`],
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
    return [`“${name}” is wrong and gets all points${when}${reason}`];
  });
  return [...right, ...wrong];
}

/** What the first case says that refuses a right solution, as the end of a sentence. */
function complaintAbout(exercise: AnyExercise, module: object): string {
  for (const seed of seeds) {
    const { cases } = judge(exercise, inProcess(anyPort(exercise.port), module), { seed });
    const failed = cases.find(({ outcome }) => outcome.kind !== "passed");
    if (failed !== undefined)
      return `: “${failed.name}” says: ${complaint(failed.outcome)!.replace(/\.$/, "")}`;
  }
  return "";
}

/** A question that shows the mistake and that no case minds, or else one of the questions that do not show it. */
function whyMissed(asked: readonly Question[], wrong: Subject, right: Subject): string {
  const answers = asked.map((question) => [question, wrong.ask(question), right.ask(question)] as const);
  const shown = answers.find(([, got, wanted]) => !sameData(got, wanted));
  if (shown !== undefined) {
    const [{ call, args }, got, wanted] = shown;
    return `: no case minds that ${call}(${args.map((arg) => show(arg, 80)).join(", ")}) is ${show(got, 80)}, not ${show(wanted, 80)}`;
  }
  const [first] = asked;
  return first === undefined
    ? ": no case asks anything"
    : `: no question shows its mistake, so draw one that always does; the first one is ${callText(first.call, first.args)}`;
}
