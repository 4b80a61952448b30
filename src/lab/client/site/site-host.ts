import type { PageHost, WorkFiles } from "../../host/host.ts";
import { BrowserKernel } from "../in-browser/kernel/browser-kernel.ts";
import { whenNotComputing, computing, firstResult, watchKernel } from "./background.ts";
import { cachedFile, lessons, parseSiteJson, requireFile, siteIndex, store, stubOf } from "./lessons.ts";
import type { Exercise } from "../../host/exercises.ts";
import { afterAttempt, withHint } from "../../../judge/study/progress-record.ts";
import type { PackedExercise, CaseResult } from "../../../judge/core/index.ts";
import { customJudgeFile } from "../../host/site-index.ts";
import {
  updateProgress,
  readProgress,
  mayBeEvicted,
  isStorageBlocked,
  evictionWarning,
} from "../in-browser/storage.ts";
import { Solutions, progressForClient } from "../../shared/solutions.ts";
import { BrowserTypes } from "../in-browser/types/browser-types.ts";
import { exportWork, importWork } from "../../shared/storage/transfer.ts";
import { startWorker } from "../in-browser/start-worker.ts";

/** What `paxoslab site` writes into `exercise.json`. */
type ExerciseText = Pick<
  Exercise,
  "introduction" | "contract" | "hints" | "hinglish" | "stages" | "importable" | "isReferenceHidden"
>;

/** The exercise methods of the site's host. Solutions are judged in a web worker, by the same judge as in the CLI. */
const exercises = {
  async exercise(slug): Promise<Exercise> {
    const entry = (await siteIndex()).exercises.find((one) => one.slug === slug);
    if (!entry) throw new Error(`The exercise "${slug}" does not exist.`);
    const [text, stub, solution, progress] = await Promise.all([
      requireFile(`exercises/${slug}/exercise.json`),
      stubOf(slug),
      solutions.read(slug),
      readProgress(),
    ]);
    return {
      ...entry,
      ...(parseSiteJson(text, `exercises/${slug}/exercise.json`) as ExerciseText),
      stub,
      solution,
      attempts: await solutions.attempts(slug),
      progress: progressForClient(slug, progress.exercises[slug]),
    };
  },

  solution: async (slug) => solutions.read(slug),
  saveSolution: async (...save) => solutions.save(...save),
  keepAttempt: async (slug, text) => solutions.keep(slug, text),
  offerAttempt: async (slug, text) => solutions.offer(slug, text),
  settleSolution: async (slug, id) => solutions.settle(slug, id),
  async attempt(slug, name) {
    const text = await solutions.attempt(slug, name);
    if (text === null) throw new Error(`The attempt ${name} does not exist.`);
    return text;
  },

  async check(slug, { judged, onProgress, longerSeed, signal }) {
    const [{ text }, [packed, { judgedCase, reportOf }, { checkOwnText }]] = await Promise.all([
      solutions.read(slug),
      loadChecking(slug),
    ]);
    const options = {
      judged: (result: CaseResult) => judged(judgedCase(result)),
      onProgress,
      longerSeed,
      signal,
      packed,
      scale: (await siteIndex()).exercises.find((one) => one.slug === slug)?.scale,
    };
    const checked =
      packed?.script === ""
        ? ({ kind: "not judged", sentence: noChecks, printed: "" } as const)
        : await computing(async () => checkOwnText(slug, text, () => startWorker("judge"), options));
    const isAttempt = checked.kind === "judged" && text !== (await stubOf(slug));
    const progress = await updateProgress(slug, (before) =>
      isAttempt ? afterAttempt(before, checked.verdict, new Date()) : before,
    );
    return { report: reportOf(checked), progress: progressForClient(slug, progress) };
  },

  async reference(slug) {
    const text = await requireFile(`exercises/${slug}/reference.ts`);
    if (text === "") throw new Error(`This course does not show the solution of ${slug}.`);
    await updateProgress(slug, (before) => ({ ...before, solutionShown: true }));
    return text;
  },

  async noteHint(slug, index) {
    await updateProgress(slug, (before) => withHint(before, index));
  },

  solutionLanguage: () => types.language(),
} satisfies Partial<PageHost>;

/** These modules are imported lazily, because they include the code that draws failing runs. */
const loadChecking = async (slug: string) =>
  Promise.all([packedExercise(slug), import("../../host/report.ts"), import("../in-browser/check-text.ts")]);

/** Judges the stub and discards the verdict, so that the browser has all that a check needs if the server goes down. */
export async function prepareCheck(slug: string): Promise<void> {
  const [packed, , { checkText }] = await loadChecking(slug);
  if (packed?.script !== "")
    await checkText(slug, await stubOf(slug), () => startWorker("judge"), {}, { packed });
}

const noChecks =
  "This exercise cannot be checked here, because its checks would give away the solution. Hand in your file to have it graded.";

/** Fetches the judge of a custom exercise. Returns undefined for built-in exercises, whose judges are in the bundle. */
async function packedExercise(slug: string): Promise<PackedExercise | undefined> {
  const isOwn = (await siteIndex()).exercises.some((one) => one.slug === slug && one.lesson === "");
  return isOwn ? { slug, folder: "", script: await cachedFile(customJudgeFile(slug)) } : undefined;
}

const solutions = new Solutions(store, {
  stub: stubOf,
  place: () => (isStorageBlocked() ? "this page only" : "this browser"),
});

/** Exports and imports the learner's work, to move it between browsers or to and from the local lab. */
const work: WorkFiles = {
  save: async () => exportWork(store),
  open: async (text) => importWork(store, text),
  isLostWithPage: isStorageBlocked(),
  risk: async () =>
    !isStorageBlocked() && (await mayBeEvicted()) ? evictionWarning(navigator.userAgent) : null,
};

/** All editors share one compiler, which is the page's largest download. */
const types = new BrowserTypes(() => startWorker("types"), firstResult, whenNotComputing);

/** The host for the static site, where cells run in web workers and work is stored in the browser. */
export const siteHost: PageHost = {
  ...lessons,

  ...exercises,

  keepsWorkIn: "browser",
  work,
  kernel: (_, listener) =>
    new BrowserKernel(
      watchKernel(listener),
      () => startWorker("cells"),
      (earlier) => types.language(earlier),
    ),
};
