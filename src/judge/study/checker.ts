// `process` is imported explicitly, because `purify` removes the global before the solution runs.
import process from "node:process";
import { inspect } from "node:util";
import { setImportRules } from "../../platform/files/index.ts";
import { addCourseExercise, catalogue, loadExercise } from "../core/index.ts";
import { stepLimits } from "../../engine/check/index.ts";
import { guardThisProcess } from "../../tools/step-guard/index.ts";
import type { Task } from "./solution-runner.ts";
import type { Preparation } from "./check-exercise.ts";
import { judgeSolution, rehearse } from "./judge-solution.ts";

const load = async (name: string) => import(name) as Promise<object>;
let hasTask = false;
/** A waiting process starts its guard in advance, which takes a tenth of a second. Such a process gets no task with overruns. */
let readyGuard: ReturnType<typeof guardThisProcess> | undefined;

/** The process in which one solution is judged. */
process.on("message", async (request: Preparation | Task) => {
  // The exercise can be loaded in advance, because that takes longer than judging most solutions.
  if ("prepare" in request) return prepare(request);
  hasTask = true;
  // As in the grader, a solution that has timed out gets less time afterwards.
  const { record, started } =
    readyGuard ?? guardThisProcess(stepLimits.seconds / 2 ** Math.min(request.overruns?.length ?? 0, 2));
  await started;
  const result = await judgeSolution(request, (progress) => void process.send?.(progress), load, record);
  process.send?.(result, () => process.exit(0));
});

setImportRules();
// By default, `console.log` would abbreviate the messages inside a transition to [Object].
inspect.defaultOptions.depth = 10;

async function prepare({ prepare: slug, packed, isIdle }: Preparation): Promise<void> {
  if (isIdle === true) readyGuard = guardThisProcess();
  if (packed !== undefined) await addCourseExercise(packed);
  // The name may be a guess.
  if (!catalogue.some((entry) => entry.slug === slug)) return;
  const exercise = await loadExercise(slug);
  // A course's own code runs only under the guard.
  if (isIdle === true && packed === undefined) await rehearse(exercise, load, () => hasTask);
}
