import { existsSync } from "node:fs";
import { dirname, join } from "node:path";
import {
  LimitError,
  makeFolder,
  SerialQueue,
  setAside,
  writeAtomically,
  AccessError,
  describeFileError,
  isSystemError,
  readStored,
} from "../../platform/files/index.ts";
import {
  noProgress,
  parseProgress,
  untouched,
  type ExerciseProgress,
  type Progress,
} from "./progress-record.ts";
import { defaultWorkFolder } from "./folders.ts";

/** The file is in the work folder, so that the lab and the terminal share it. */
function progressFile(): string {
  return join(defaultWorkFolder(), "progress.json");
}

/** The progress to show. If the file cannot be read just now, there is none, and a warning says why. */
export async function readProgress(file: string = progressFile()): Promise<Progress> {
  return readProgressOrExplain(file, warn);
}

/** Like {@link readProgress}, for a caller that shows the warning itself. */
export async function readProgressOrExplain(
  file: string,
  onProblem: (sentence: string) => void,
): Promise<Progress> {
  return loadProgress(file).catch((error: unknown) => {
    if (!(error instanceof AccessError)) throw error;
    onProblem(`Your progress is not shown, because ${error.message}`);
    return noProgress;
  });
}

const warn = (sentence: string): void => void process.stderr.write(`paxoslab: ${sentence}\n`);

/** A missing file means no progress. A damaged one is renamed, so that it is not lost. @throws AccessError */
async function loadProgress(file: string): Promise<Progress> {
  let problem = "is not a valid progress file";
  try {
    const text = await readStored(file);
    const progress = text === null ? noProgress : parseProgress(text);
    if (progress !== null) return progress;
  } catch (error) {
    if (!(error instanceof LimitError)) throw error;
    problem = `cannot be read (${error.reason})`;
  }
  warn(`${file} ${problem}, and is kept as ${await setAside(file)}. Your progress starts from zero.`);
  return noProgress;
}

/**
 * Updates the progress of one exercise. The file is replaced atomically.
 *
 * @throws ProgressError
 */
export function noteProgress(
  slug: string,
  change: (before: ExerciseProgress) => ExerciseProgress,
  file: string = progressFile(),
): Promise<Progress> {
  return notes.run(async () => note(slug, change, file));
}

/** The progress could not be saved. Callers still show the verdict, together with this message. */
export class ProgressError extends Error {
  override readonly name = "ProgressError";
}

/** Serialises updates of the file, because a notebook cell may check several exercises at once. */
const notes = new SerialQueue();

async function note(
  slug: string,
  change: (before: ExerciseProgress) => ExerciseProgress,
  file: string,
): Promise<Progress> {
  try {
    // Read it again, because the lab may have written to it in the meantime.
    const { exercises } = await loadProgress(file);
    const next: Progress = {
      version: 1,
      exercises: { ...exercises, [slug]: change(exercises[slug] ?? untouched) },
    };
    makeFolder(dirname(file));
    await writeAtomically(file, `${JSON.stringify(next, null, 2)}\n`);
    return next;
  } catch (error) {
    if (!isSystemError(error)) throw error;
    const advice = existsSync(file) ? "" : " Set PAXOSLAB_WORK to a folder that you can write to.";
    const sentence = `Your progress could not be saved in ${file}: ${describeFileError(error)}.${advice}`;
    throw new ProgressError(sentence, { cause: error });
  }
}
