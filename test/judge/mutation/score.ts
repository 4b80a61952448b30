import { readFileSync } from "node:fs";
import { isPass, type AnyExercise } from "../../../src/judge/core/index.ts";
import { solutionFile } from "../core/bank.ts";
import { judgedText } from "../core/from-text.ts";
import { mutantsOf } from "./mutants.ts";

/** The mutants of a reference solution that keep all points, each with the reason why that is correct. */
export interface Survivors {
  /** They return the same as the reference for every input that the contract permits. */
  readonly equivalent: Readonly<Record<string, string>>;
  /** They behave differently, in a way that the task's text allows. */
  readonly allowed: Readonly<Record<string, string>>;
}

export interface MutationScore {
  readonly generated: number;
  readonly killed: number;
  readonly equivalent: number;
  readonly allowed: number;
  /** Gaps in the judge, and entries of the list of survivors that are out of date. */
  readonly problems: readonly string[];
}

/**
 * Judges every mutant of the reference solution. Each survivor is then judged on further sets of generated inputs, the `corpora`,
 * with the searches for harm switched on: if one of those kills it, the inputs that students get have a gap.
 */
export async function mutationScore(
  exercise: AnyExercise,
  corpora: readonly number[],
): Promise<MutationScore> {
  const { slug } = exercise;
  const { equivalent, allowed } = (await import(`./survivors/${slug}.ts`)) as Survivors;
  const listed = new Set([...Object.keys(equivalent), ...Object.keys(allowed)]);
  const mutants = mutantsOf(readFileSync(solutionFile(slug), "utf8"));
  const survivors: string[] = [];
  const problems: string[] = [];
  for (const { id, text } of mutants) {
    const passes = async (corpus: number): Promise<boolean> =>
      isPass(
        await judgedText(exercise, text, {
          seed: 1 + corpus,
          corpus,
          until: "first failure",
          isSuspect: corpus === 1,
        }),
      );
    if (!(await passes(0))) continue;
    survivors.push(id);
    if (!listed.has(id)) problems.push(`survives, and is not listed: ${JSON.stringify(id)}`);
    for (const corpus of corpora) {
      if (await passes(corpus)) continue;
      problems.push(`survives, but corpus ${corpus} kills it: ${JSON.stringify(id)}`);
      break;
    }
  }
  for (const id of listed)
    if (!survivors.includes(id)) problems.push(`is listed, but does not survive: ${JSON.stringify(id)}`);
  return {
    generated: mutants.length,
    killed: mutants.length - survivors.length,
    equivalent: survivors.filter((id) => id in equivalent).length,
    allowed: survivors.filter((id) => id in allowed).length,
    problems,
  };
}
