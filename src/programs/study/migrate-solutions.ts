import { execFile } from "node:child_process";
import { existsSync } from "node:fs";
import { readdir } from "node:fs/promises";
import { dirname, isAbsolute, join, relative, resolve } from "node:path";
import { promisify } from "node:util";
import * as v from "valibot";
import { readText, SerialQueue, writeAtomically } from "../../notebook/files/index.ts";
import { catalogue } from "../../course/judge/index.ts";
import { courseExercises, defaultWorkFolder, exercisesHere } from "./folders.ts";
import { idOf, isOfCourse, withLocalImports, isUntouched, keepBeside, layOut } from "./stubs.ts";

/** Several cells may ask at once. */
const queue = new SerialQueue();

/**
 * Copies what a learner has written into the course's own `exercises` to their work folder, each text once. Earlier versions
 * had them write there.
 *
 * @param old where they have written.
 */
export const migrateSolutions = async (
  work: string = defaultWorkFolder(),
  old = courseExercises,
): Promise<void> =>
  queue.run(async () => {
    const exercises = join(resolve(work), "exercises");
    // Whoever has chosen another folder has never written there.
    if (exercisesHere(resolve(work)) !== exercises) return;
    const written = await learnersTextsIn(old);
    if (written.size === 0) return;
    const copies = await copyOnce(written, exercises);
    if (copies.length > 0)
      warn(`What you have written in ${old} is copied to your work:\n  ${copies.join("\n  ")}`);
    if (await isChangedInGit(old))
      warn(
        `To put the course's own files back, so that the next "git pull" works: git checkout HEAD -- "exercises/*.ts"`,
      );
  });

const warn = (sentence: string): void => void process.stderr.write(`${sentence}\n`);

/** What a path means to a learner. `exercises/ballots` stands for their own, if the course has that folder, or nobody. */
export async function learnersPath(path: string): Promise<string> {
  const full = resolve(path);
  const folders = existsSync(full) ? [courseExercises] : [courseExercises, resolve("exercises")];
  const way = folders
    .map((folder) => relative(folder, full))
    .find((one) => !one.startsWith("..") && !isAbsolute(one));
  if (way === undefined) return full;
  await migrateSolutions();
  return join(exercisesHere(), way);
}

/** The learner's own texts in the course's folder, by file. */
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

/** Copies what has not been copied before: the learner may have gone on with the copy. @returns the files. */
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

/** The ids of the texts that were copied. Copying one again loses nothing, so a damaged note counts as empty. */
async function copiedBefore(note: string): Promise<readonly string[]> {
  if (!existsSync(note)) return [];
  try {
    return v.parse(v.array(v.string()), JSON.parse(await readText(note)));
  } catch {
    warn(`${note} is damaged, so it is written again; your earlier solutions may be copied a second time.`);
    return [];
  }
}

/** Without git, nobody pulls. */
async function isChangedInGit(folder: string): Promise<boolean> {
  const status = ["status", "--porcelain", "--untracked-files=no", "--", "*.ts"];
  return promisify(execFile)("git", status, { cwd: folder }).then(
    ({ stdout }) => stdout !== "",
    () => false,
  );
}
