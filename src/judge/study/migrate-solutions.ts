import { execFile } from "node:child_process";
import { existsSync } from "node:fs";
import { readdir } from "node:fs/promises";
import { dirname, isAbsolute, join, relative, resolve } from "node:path";
import { promisify } from "node:util";
import * as v from "valibot";
import {
  readText,
  SerialQueue,
  writeAtomically,
  AccessError,
  readStored,
} from "../../platform/files/index.ts";
import { catalogue } from "../core/index.ts";
import { courseExercises, defaultWorkFolder, exercisesHere } from "./folders.ts";
import { idOf, isOfCourse, withLocalImports, isUntouched, keepBeside, layOut } from "./stubs.ts";

/** Serialises migrations, because several notebook cells may start one at the same time. */
const queue = new SerialQueue();

/**
 * Copies a learner's solutions from the package's `exercises` folder, where release 0.1.0 kept them, to their work folder. It is
 * idempotent: each version of a file is copied only once.
 *
 * @param old the folder to copy from.
 */
export const migrateSolutions = async (
  work: string = defaultWorkFolder(),
  old = courseExercises,
): Promise<void> =>
  queue.run(async () => {
    const exercises = join(resolve(work), "exercises");
    // A learner who has chosen another folder never used the package's.
    if (exercisesHere(resolve(work)) !== exercises) return;
    const written = await learnersTextsIn(old);
    if (written.size === 0) return;
    const copies = await copyOnce(written, exercises);
    if (copies.length > 0)
      warn(`Copied your solutions from ${old} to your work folder:\n  ${copies.join("\n  ")}`);
    if (await isChangedInGit(old))
      warn(
        `To restore the course's own files, so that the next "git pull" works, run: git checkout HEAD -- "exercises/*.ts"`,
      );
  });

const warn = (sentence: string): void => void process.stderr.write(`${sentence}\n`);

/**
 * Resolves a path. One such as `exercises/ballots` is redirected to the learner's own copy if it is in the package's
 * `exercises` folder, or if it is under `./exercises` and does not exist.
 */
export async function learnersPath(path: string): Promise<string> {
  const full = resolve(path);
  const folders = existsSync(full) ? [courseExercises] : [courseExercises, resolve("exercises")];
  const relativePath = folders
    .map((folder) => relative(folder, full))
    .find((one) => !one.startsWith("..") && !isAbsolute(one));
  if (relativePath === undefined) return full;
  await migrateSolutions();
  return join(exercisesHere(), relativePath);
}

/** The contents of the files that the learner has edited in the package's folder, by relative path. */
async function learnersTextsIn(folder: string): Promise<ReadonlyMap<string, string>> {
  const written = new Map<string, string>();
  for (const { slug } of catalogue) {
    const names = await readdir(join(folder, slug)).catch(() => []);
    for (const name of names.filter((one) => one.endsWith(".ts"))) {
      const text = await readText(join(folder, slug, name));
      if (!isOfCourse(text)) written.set(join(slug, name), withLocalImports(text));
    }
  }
  return written;
}

/**
 * Copies the files, except those that were copied before, since the learner may have edited the copy.
 * @returns the paths of the new copies.
 */
async function copyOnce(written: ReadonlyMap<string, string>, exercises: string): Promise<readonly string[]> {
  const note = join(exercises, ".taken-along.json");
  const before = await copiedBefore(note);
  const isKnown = (text: string): boolean => before.includes(idOf(text));
  const copies: string[] = [];
  for (const [name, text] of written) {
    if (isKnown(text)) continue;
    await layOut(dirname(name), exercises);
    const file = join(exercises, name);
    const isFree =
      !existsSync(file) || (await isUntouched(dirname(name), file)) || isKnown(await readText(file));
    if (isFree) await writeAtomically(file, text);
    copies.push(isFree ? file : await keepBeside(file, text));
  }
  if (copies.length > 0)
    await writeAtomically(note, `${JSON.stringify([...before, ...[...written.values()].map(idOf)])}\n`);
  return copies;
}

/** The ids of the texts that were copied. Copying one again loses nothing, so a damaged record counts as empty. */
async function copiedBefore(note: string): Promise<readonly string[]> {
  try {
    return v.parse(v.array(v.string()), JSON.parse((await readStored(note)) ?? "[]"));
  } catch (error) {
    if (error instanceof AccessError) throw error;
    warn(`${note} is damaged and will be rewritten, so your earlier solutions may be copied a second time.`);
    return [];
  }
}

/** Whether Git reports modified `.ts` files in the folder, which would obstruct `git pull`. False without Git or a clone. */
async function isChangedInGit(folder: string): Promise<boolean> {
  const status = ["status", "--porcelain", "--untracked-files=no", "--", "*.ts"];
  return promisify(execFile)("git", status, { cwd: folder }).then(
    ({ stdout }) => stdout !== "",
    () => false,
  );
}
