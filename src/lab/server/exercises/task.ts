import { join } from "node:path";
import { catalogued, loadExercise } from "../../../judge/core/index.ts";
import { readText } from "../../../platform/files/index.ts";
import { readTranslationFile, translated } from "../../../kernel/ipynb/index.ts";
import { packageRoot } from "../../../judge/study/package-root.ts";
import { stagesOf } from "../../../judge/study/ladder.ts";
import type { Exercise, Task } from "../../host/exercises.ts";
import { handedOut } from "../../../judge/study/stubs.ts";
import { hintsIn } from "../../../judge/study/hints.ts";

/** Splits an exercise's README into introduction, contract and hints, dropping the title. */
export function parseTask(readme: string): Task {
  const text = readme.replace(/^# .*\n/, "").replace(/^## Hints$[^]*/m, "");
  const firstSection = text.search(/^## /m);
  const end = firstSection === -1 ? text.length : firstSection;
  return {
    introduction: text.slice(0, end).trim(),
    contract: text.slice(end).trim(),
    hints: hintsIn(readme),
  };
}

/** Reads an exercise's task, with its Hinglish translation if that is up to date, and the stages of a project. */
export async function readTask(slug: string): Promise<Task & Pick<Exercise, "hinglish" | "stages">> {
  const readme = await readText(join(handedOut(slug), "README.md"));
  const file = join(packageRoot, "notebooks/hinglish/exercises", `${slug}.md`);
  const hinglish = translated(await readTranslationFile(file), "task", readme);
  return {
    ...parseTask(readme),
    ...(hinglish !== undefined && { hinglish: parseTask(hinglish) }),
    ...(catalogued(slug).isProject && { stages: stagesOf(await loadExercise(slug), catalogued(slug).scale) }),
  };
}
