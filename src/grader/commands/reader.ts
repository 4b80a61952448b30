/** The `GraderReader` of `paxoslab check` and `paxoslab learn`. */
import { checkExitCode } from "../../judge/commands/exit-codes.ts";
import type { Solution } from "../../judge/commands/learn/grader-reader.ts";
import { catalogue } from "../../judge/core/index.ts";
import { CliError, warn } from "../../platform/command/index.ts";
import { otherExerciseText, readParts, solutionNameOf } from "../index.ts";

export { loadCourseForLearners } from "./grade/course.ts";

export const isSolutionName = (file: string): boolean => solutionNameOf(file) !== null;

export async function solutionsIn(file: string): Promise<readonly Solution[]> {
  const named = solutionNameOf(file)?.exercise;
  const found = await readParts(
    [{ path: file }],
    named === undefined ? catalogue.map(({ slug }) => slug) : [named],
  );
  const solutions = found.flatMap((one) =>
    one.kind === "text" ? { slug: one.exercise, file, text: one.text } : [],
  );
  const problem = found.find((one) => one.kind === "problem");
  if (solutions.length === 0 && problem !== undefined && named !== undefined)
    throw new CliError(problem.sentence, checkExitCode.notPassed);
  for (const { slug, text } of solutions) {
    const misnamed = otherExerciseText(slug, text);
    if (misnamed !== null) warn(`${file}: ${misnamed}`);
  }
  return solutions;
}
