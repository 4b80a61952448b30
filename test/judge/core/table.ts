/**
 * `npm run exercises [-- NAME…]` measures the judge, and exits with 1 if it misjudges anything.
 *
 * - By default it judges all known correct and wrong solutions.
 * - `--mutation 20` judges mechanical mutants of the reference, and searches 20 further corpora for each survivor.
 * - `--seeds 20` checks that every known solution gets the same score with 20 seeds.
 */
import { parseArgs } from "node:util";
import { catalogue, loadExercise, type AnyExercise } from "../../../src/judge/core/index.ts";
import { seedsUpTo } from "../../../src/course/scenarios/scenario.ts";
import { examine, usualSeed } from "./bank.ts";
import { mutationScore } from "../mutation/score.ts";
import { stability } from "./stability.ts";

const { values, positionals } = parseArgs({
  allowPositionals: true,
  options: { mutation: { type: "string" }, seeds: { type: "string" } },
});

async function measure(exercise: AnyExercise): Promise<{ readonly problems: readonly string[] }> {
  if (values.mutation !== undefined) return mutationScore(exercise, seedsUpTo(Number(values.mutation)));
  if (values.seeds !== undefined) return stability(exercise, seedsUpTo(Number(values.seeds)));
  const { cases, points, questions, milliseconds, right, wrong, mistakes } = await examine(
    exercise,
    usualSeed,
  );
  const row = {
    checks: cases,
    points,
    questions,
    "ms, in process": Math.round(milliseconds),
    "correct ones passed": `${right.passed} of ${right.of}`,
    "wrong ones caught": `${wrong.caught} of ${wrong.of}`,
  };
  return { ...row, problems: mistakes };
}

const rows: Record<string, object> = {};
// The projects are measured by test/tools/projects/table.ts.
const all = catalogue.flatMap(({ slug, isProject }) => (isProject ? [] : slug));
for (const slug of positionals.length > 0 ? positionals : all) {
  const { problems, ...row } = await measure(await loadExercise(slug));
  rows[slug] = row;
  console.error(`${slug}: ${problems.length === 0 ? "ok" : `\n  ${problems.join("\n  ")}`}`);
  if (problems.length > 0) process.exitCode = 1;
}
console.table(rows);
