import { catalogued, loadExercise, type StageProgress } from "../core/index.ts";
import { ladderOf, stagesOf, type Rung, type StageResult } from "./ladder.ts";
import type { JudgingOptions } from "./solution-runner.ts";

/** The options with which a check of a project calls `show` whenever its ladder changes. Other exercises have no ladder. */
export async function followLadder(
  slug: string,
  show: (ladder: readonly Rung[]) => void,
): Promise<Pick<JudgingOptions, "judged" | "onProgress">> {
  if (catalogued(slug).isProject !== true) return {};
  const stages = stagesOf(await loadExercise(slug), catalogued(slug).scale);
  const results: StageResult[] = [];
  const news: StageProgress[] = [];
  return {
    judged({ name, outcome: { kind } }) {
      results.push({ name, outcome: kind === "misbehaved" ? "failed" : kind });
      show(ladderOf(stages, results, news));
    },
    onProgress(progress) {
      news.push(progress);
      show(ladderOf(stages, results, news));
    },
  };
}
