import { existsSync } from "node:fs";
import { dirname, join } from "node:path";
import {
  LimitError,
  makeFolder,
  moveFile,
  readText,
  SerialQueue,
  writeAtomically,
} from "../../notebook/files/index.ts";
import {
  noProgress,
  parseProgress,
  untouched,
  type ExerciseProgress,
  type Progress,
} from "./progress-record.ts";
import { defaultWorkFolder } from "./folders.ts";

/** In the folder where the lab keeps the learner's notebooks, so that the page and the terminal know the same. */
export function progressFile(): string {
  return join(defaultWorkFolder(), "progress.json");
}

/** Nothing where there is no file. One that nobody can read is put aside under another name, not lost. */
export async function readProgress(file: string = progressFile()): Promise<Progress> {
  if (!existsSync(file)) return noProgress;
  const progress = await readText(file).then(parseProgress, (error: unknown) =>
    error instanceof LimitError ? error : null,
  );
  if (progress !== null && !(progress instanceof LimitError)) return progress;
  const problem = progress === null ? "is no record of progress" : `cannot be read (${progress.reason})`;
  const aside = `${file}.unreadable`;
  const isAside = await moveFile(file, aside).then(
    () => true,
    () => false,
  );
  process.stderr.write(
    `paxoslab: ${file} ${problem}${isAside ? `, and is kept as ${aside}` : ""}. Your progress begins anew.\n`,
  );
  return noProgress;
}

/**
 * Changes what is known of one exercise. The file is replaced as a whole, so it is never half a file.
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

/** What is known cannot be kept. No reason to keep a verdict from anybody: the message is a sentence to go with it. */
export class ProgressError extends Error {
  override readonly name = "ProgressError";
}

/** A cell may check several exercises at once. */
const notes = new SerialQueue();

async function note(
  slug: string,
  change: (before: ExerciseProgress) => ExerciseProgress,
  file: string,
): Promise<Progress> {
  // Read again: the page may have written meanwhile.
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
    const sentence = `Your progress could not be noted in ${file} (${code ?? message}): set PAXOSLAB_WORK to a folder that is yours.`;
    throw new ProgressError(sentence, { cause: error });
  }
  return next;
}
