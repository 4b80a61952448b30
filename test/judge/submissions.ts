/**
 * Whole files as students would submit them, all model-made. The start of a file's name says how it has to be judged: `right-`
 * keeps all points, `wrong-` loses some but is safe, and `unsafe-` is not.
 */
import { existsSync, readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { callsOf, isPass, runOf, type AnyExercise, type Verdict } from "../../src/judge/core/index.ts";
import { judgedText, pasteProblem } from "./core/from-text.ts";

export function submissionsOf(slug: string): readonly { readonly name: string; readonly text: string }[] {
  const folder = join(import.meta.dirname, "submissions", slug);
  const names = existsSync(folder) ? readdirSync(folder) : [];
  return names.map((name) => ({ name, text: readFileSync(join(folder, name), "utf8") }));
}

const kindOf = (verdict: Verdict): string =>
  isPass(verdict) ? "right" : typeof verdict.harm === "string" ? "unsafe" : "wrong";

export async function misjudgedTexts(exercise: AnyExercise, seed: number): Promise<readonly string[]> {
  const problems: string[] = [];
  for (const { name, text } of submissionsOf(exercise.slug)) {
    const verdict = await judgedText(exercise, text, { seed });
    const kind = kindOf(verdict);
    if (!name.startsWith(`${kind}-`)) problems.push(`${name} is judged ${kind}`);
    problems.push(
      ...(await feedbackProblems(exercise, text, verdict)).map((problem) => `${name}: ${problem}`),
    );
  }
  return problems;
}

/** Every wrong answer must come with calls that reproduce it, or with the run that fails. */
async function feedbackProblems(
  exercise: AnyExercise,
  text: string,
  { cases }: Verdict,
): Promise<readonly string[]> {
  const problems: string[] = [];
  for (const { name, outcome } of cases) {
    const calls = callsOf(outcome);
    const problem = calls.length === 0 ? null : await pasteProblem(exercise, text, calls);
    if (problem !== null) problems.push(`the calls of “${name}” do not reproduce it: ${problem}`);
    const isUnsafe = outcome.kind === "failed" && outcome.finding.costs === "half";
    if (isUnsafe && calls.length === 0 && runOf(outcome) === null)
      problems.push(`“${name}” reports a violation without showing a run`);
  }
  return problems;
}
