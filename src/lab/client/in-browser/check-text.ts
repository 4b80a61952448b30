import {
  catalogued,
  type Scale,
  type PackedExercise,
  type SavedFailures,
} from "../../../judge/core/index.ts";
import { withFinale, withSearchAdvice } from "../../../judge/study/finale.ts";
import { asidePath } from "../../../platform/files/browser.ts";
import { withSavedFailures, type FailureFile } from "../../../judge/study/saved-failures.ts";
import {
  judgeInRunner,
  type Judged,
  type JudgingOptions,
  type RunnerMessage,
} from "../../../judge/study/solution-runner.ts";
import { changeFile, readFile } from "./storage.ts";

export interface CheckTextOptions extends JudgingOptions {
  readonly seed?: number;
  readonly longerSeed?: number | undefined;
  /** The bundled judge, for a custom exercise. */
  readonly packed?: PackedExercise | undefined;
  readonly scale?: Scale | undefined;
}

/** Judges the learner's solution. The failures of a project are saved in the browser's storage. */
export async function checkOwnText(
  slug: string,
  text: string,
  start: () => Worker,
  options: CheckTextOptions = {},
): Promise<Judged> {
  const check = async (saved: SavedFailures): Promise<Judged> => checkText(slug, text, start, saved, options);
  // The page's catalogue lacks a course's own exercises.
  const isProject = options.packed === undefined && catalogued(slug).isProject === true;
  if (!isProject) return check({});
  const checked = await withSavedFailures(slug, failureFile(slug), check);
  return withFinale(withSearchAdvice(checked, null, options.longerSeed), slug, null);
}

function failureFile(slug: string): FailureFile {
  const path = `failures/${slug}.json`;
  return {
    name: path,
    read: async () => (await readFile(path))?.text ?? null,
    write: async (text) => changeFile(path, () => ({ write: { [path]: text }, result: undefined })),
    setAside: async () =>
      changeFile(path, (text, isTaken) => {
        const aside = asidePath(path, isTaken);
        return { write: { [path]: null, [aside]: text }, result: aside };
      }),
  };
}

/** Judges a solution in a fresh worker. */
export async function checkText(
  slug: string,
  text: string,
  start: () => Worker,
  savedFailures: SavedFailures,
  { seed = 1, longerSeed, packed, scale, ...options }: CheckTextOptions,
): Promise<Judged> {
  const task = {
    slug,
    solution: { text },
    seed,
    longerSeed,
    withLines: true,
    savedFailures,
    scale,
    ...(packed && { packed }),
  };
  return judgeInRunner(
    (onMessage) => {
      const worker = start();
      worker.onmessage = ({ data }: MessageEvent<RunnerMessage>) => onMessage(data);
      worker.onerror = ({ message }) => {
        const why = message || "its worker could not be loaded";
        onMessage({ kind: "ended", sentence: `The judge did not finish: ${why}.` });
      };
      return { send: (task) => worker.postMessage(task), end: () => worker.terminate() };
    },
    task,
    options,
  );
}
