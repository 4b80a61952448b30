import { existsSync } from "node:fs";
import { join, resolve } from "node:path";
import { pathToFileURL } from "node:url";
import {
  anyPort,
  inProcess,
  isPass,
  judge,
  type AnyExercise,
  type JudgeOptions,
  type Verdict,
} from "../../../src/judge/core/index.ts";
import { mendFirst } from "../../../src/judge/core/verdict.ts";
import { sameData } from "../../../src/protocols/core/index.ts";
import { stubFile } from "../stubs/slugs.ts";
import { misjudgedTexts } from "../submissions.ts";
import type { WrongTry } from "../wrong/tries.ts";

const root = join(import.meta.dirname, "../../..");

const moduleAt = (path: string): Promise<object> =>
  import(pathToFileURL(resolve(root, path)).href) as Promise<object>;

export const solutionFile = (slug: string): string => join(root, `solutions/${slug}/${slug}.ts`);
export const solutionOf = (slug: string): Promise<object> => moduleAt(solutionFile(slug));
export const stubOf = (slug: string): Promise<object> => moduleAt(stubFile(slug));

/** Unusual right solutions: all that a file in `right` has for the exercise. */
export async function variantsOf({ slug, variants = [] }: AnyExercise): Promise<AnyExercise["mutants"]> {
  const path = `test/judge/right/${slug}.ts`;
  if (!existsSync(join(root, path))) return variants;
  const unusual = (await moduleAt(path)) as { readonly variants: AnyExercise["mutants"] };
  return [...variants, ...unusual.variants];
}

/** Bugs that hardly anybody writes: those at the edges of the inputs (`planted`), and those of odd designs (`contrived`). */
export async function improbableMistakes(slug: string): Promise<AnyExercise["mutants"]> {
  const path = `test/judge/planted/${slug}.ts`;
  if (!existsSync(join(root, path))) return [];
  const { planted = [], contrived = [] } = (await moduleAt(path)) as Partial<
    Record<string, AnyExercise["mutants"]>
  >;
  return [...planted, ...contrived];
}

/** Plausible wrong solutions from the exercise's file in `wrong`, each with the checks that the judge has to name as causes. */
export async function triesOf(slug: string): Promise<readonly WrongTry<object>[]> {
  const path = `test/judge/wrong/${slug}.ts`;
  if (!existsSync(join(root, path))) return [];
  return ((await moduleAt(path)) as { readonly tries: readonly WrongTry<object>[] }).tries;
}

/** The checks that the student is told to fix, in order. */
const causesIn = ({ cases }: Verdict): readonly string[] =>
  mendFirst(cases)
    .filter(({ outcome, followsFrom }) => outcome.kind !== "passed" && followsFrom === undefined)
    .map(({ name }) => name);

export const judged = (exercise: AnyExercise, module: object, options: JudgeOptions): Verdict =>
  judge(exercise, inProcess(anyPort(exercise.port), module), options);

export const usualSeed = 1;

/** How well an exercise's checks judge the known solutions. */
export interface Examined {
  readonly slug: string;
  readonly cases: number;
  readonly points: number;
  readonly questions: number;
  readonly milliseconds: number;
  /** Full points for the reference, and for what is unusual and right. */
  readonly right: { readonly passed: number; readonly of: number };
  /** The stub and the planted bugs: none may pass. */
  readonly wrong: { readonly caught: number; readonly of: number };
  /** The solutions that were misjudged, each as a sentence. */
  readonly mistakes: readonly string[];
}

/** Judges the reference, the correct variants, the stub and the planted bugs, with one seed. */
export async function examine(exercise: AnyExercise, seed: number): Promise<Examined> {
  const { slug, mutants, cases } = exercise;
  const start = performance.now();
  const reference = judged(exercise, await solutionOf(slug), { seed });
  const milliseconds = performance.now() - start;
  const right = [
    { name: "the reference", passes: isPass(reference) },
    ...(await variantsOf(exercise)).map(({ name, module }) => ({
      name,
      passes: isPass(judged(exercise, module, { seed })),
    })),
  ];
  const stub = { name: "the stub", module: await stubOf(slug) };
  const wrong = [stub, ...mutants, ...(await improbableMistakes(slug))].map(({ name, module }) => ({
    name,
    passes: isPass(judged(exercise, module, { seed, until: "first failure" })),
  }));
  const tries = (await triesOf(slug)).map(({ name, module, causes }) => {
    const found = causesIn(judged(exercise, module, { seed }));
    return { name, found, isRight: sameData(found, causes) };
  });
  return {
    slug,
    cases: cases.length,
    points: reference.of,
    questions: reference.questions,
    milliseconds,
    right: { passed: right.filter(({ passes }) => passes).length, of: right.length },
    wrong: { caught: wrong.filter(({ passes }) => !passes).length, of: wrong.length },
    mistakes: [
      ...(await misjudgedTexts(exercise, seed)),
      ...right
        .filter(({ passes }) => !passes)
        .map(({ name }) => `${slug}: “${name}” is right, and does not pass`),
      ...wrong.filter(({ passes }) => passes).map(({ name }) => `${slug}: “${name}” is wrong, and passes`),
      ...tries
        .filter(({ isRight }) => !isRight)
        .map(({ name, found }) => `${slug}: “${name}” is told to fix ${found.join(", and ") || "nothing"}`),
    ],
  };
}
