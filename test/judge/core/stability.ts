import { readFileSync } from "node:fs";
import type { AnyExercise, JudgeOptions, Verdict } from "../../../src/judge/core/index.ts";
import { improbableMistakes, judged, solutionFile, stubOf, triesOf, variantsOf } from "./bank.ts";
import { judgedText } from "./from-text.ts";
import { mutantsOf } from "../mutation/mutants.ts";
import { submissionsOf } from "../submissions.ts";
import { withIdioms } from "../wrong/idioms.ts";

/** Judges every known solution of an exercise with several seeds, and lists those whose results differ. */
export async function stability(
  exercise: AnyExercise,
  seeds: readonly number[],
): Promise<{ readonly solutions: number; readonly capped: number; readonly problems: readonly string[] }> {
  const { slug, mutants } = exercise;
  const modules = [
    { name: "the stub", module: await stubOf(slug) },
    ...mutants,
    ...(await improbableMistakes(slug)),
    ...(await triesOf(slug)),
    ...(await variantsOf(exercise)),
  ];
  const solution = readFileSync(solutionFile(slug), "utf8");
  // Nobody chose the mechanical slips with the judge's inputs in mind.
  const slips = mutantsOf(solution)
    .filter((_, index, all) => index % Math.ceil(all.length / 20) === 0)
    .map(({ id, text }) => ({ name: id, text }));
  const solutions: { name: string; judge: (options: JudgeOptions) => Verdict | Promise<Verdict> }[] = [
    ...modules.map(({ name, module }) => ({
      name,
      judge: (options: JudgeOptions) => judged(exercise, module, options),
    })),
    ...[...submissionsOf(slug), ...withIdioms(solution), ...slips].map(({ name, text }) => ({
      name,
      judge: (options: JudgeOptions) => judgedText(exercise, text, options),
    })),
  ];
  const problems: string[] = [];
  let capped = 0;
  for (const { name, judge } of solutions) {
    const verdicts: Verdict[] = [];
    for (const seed of seeds) verdicts.push(await judge({ seed, isScoreOnly: true }));
    if (typeof verdicts[0]!.harm === "string") capped++;
    // A course can weigh the checks, so equal totals are not enough.
    const results = verdicts.map(
      ({ points, cases }) =>
        `${points} (${cases.map(({ outcome }) => (outcome.kind === "passed" ? "+" : "-")).join("")})`,
    );
    const other = results.findIndex((result) => result !== results[0]);
    if (other !== -1)
      problems.push(
        `“${name}” gets ${results[0]} with seed ${seeds[0]}, and ${results[other]} with seed ${seeds[other]}`,
      );
  }
  return { solutions: solutions.length, capped, problems };
}
