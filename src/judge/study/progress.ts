import { existsSync } from "node:fs";
import { dirname, join } from "node:path";
import {
  LimitError,
  makeFolder,
  readText,
  SerialQueue,
  setAside,
  writeAtomically,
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
export function progressFile(): string {
  return join(defaultWorkFolder(), "progress.json");
}

/** A missing file means no progress. A damaged one is renamed, so that it is not lost. */
export async function readProgress(file: string = progressFile()): Promise<Progress> {
  if (!existsSync(file)) return noProgress;
  const progress = await readText(file).then(parseProgress, (error: unknown) =>
    error instanceof LimitError ? error : null,
  );
  if (progress !== null && !(progress instanceof LimitError)) return progress;
  const problem = progress === null ? "is not a valid progress file" : `cannot be read (${progress.reason})`;
  const fate = await setAside(file).then(
    (aside) => `, and is kept as ${aside}`,
    () => "",
  );
  process.stderr.write(`paxoslab: ${file} ${problem}${fate}. Your progress starts from zero.\n`);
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
  // Read it again, because the lab may have written to it in the meantime.
  const { exercises } = await readProgress(file);
  const next: Progress = {
    version: 1,
    exercises: { ...exercises, [slug]: change(exercises[slug] ?? untouched) },
  };
  try {
    makeFolder(dirname(file));
    await writeAtomically(file, `${JSON.stringify(next, null, 2)}\n`);
  } catch (error) {
    const { code, message } = error as NodeJS.ErrnoException;
    const sentence = `Your progress could not be saved in ${file} (${code ?? message}). Set PAXOSLAB_WORK to a folder that you can write to.`;
    throw new ProgressError(sentence, { cause: error });
  }
  return next;
}
