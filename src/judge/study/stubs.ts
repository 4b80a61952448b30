import { existsSync } from "node:fs";
import { copyFile, cp, readdir, rm, symlink } from "node:fs/promises";
import { createRequire } from "node:module";
import { basename, dirname, join, resolve } from "node:path";
import { createHash } from "node:crypto";
import { isDeepStrictEqual } from "node:util";
import {
  makeFolder,
  readText,
  retryWhileLocked,
  writeAtomically,
  textDigest,
  withUnixLineEnds,
  AccessError,
  readStored,
} from "../../platform/files/index.ts";
import { catalogued } from "../core/index.ts";
import { courseExercises, solutionFile } from "./folders.ts";
import { packageRoot } from "./package-root.ts";
import releasedStubs from "./released-stubs.json" with { type: "json" };

/** The build's pristine copy of `exercises`, in case the learner has edited the originals. */
export const originalExercises = join(packageRoot, "dist/exercises");

/** The folder of an exercise as it was handed out. */
export function handedOut(slug: string): string {
  const ofCourse = catalogued(slug).packed?.folder;
  if (ofCourse !== undefined) return ofCourse;
  const aside = join(originalExercises, slug);
  return existsSync(aside) ? aside : join(courseExercises, slug);
}

/** A custom exercise has these files beside its stub, but they must not be copied to the learner. */
const notHandedOut = ["judge.ts", "solution.ts"];

/** Copies an exercise into the learner's folder, if it is not there yet. */
export async function layOut(slug: string, exercises: string): Promise<void> {
  if (existsSync(solutionFile(slug, exercises))) return;
  makeFolder(exercises);
  await cp(handedOut(slug), join(exercises, slug), {
    recursive: true,
    force: false,
    filter: (path) => !notHandedOut.includes(basename(path)),
  });
  // An exercise of a course may have no visible test.
  const test = join(exercises, slug, `${slug}.test.ts`);
  if (existsSync(test)) await writeAtomically(test, withLocalImports(await readText(test)));
  const manifest = join(exercises, "package.json");
  // The folder may be the learner's own project.
  if (!existsSync(manifest) && !(await belongsToModules(resolve(exercises))))
    await writeAtomically(manifest, `${JSON.stringify({ private: true, type: "module" })}\n`);
  await linkPackage(exercises);
  await updateExercise(slug, exercises);
}

/**
 * Links the package into the folder's `node_modules`, so that editors can resolve `paxoslab`. This is unnecessary inside a
 * clone or a project that has it installed. `name` may also be one of the package's dependencies.
 */
export async function linkPackage(folder: string, name = "paxoslab"): Promise<void> {
  const seenFrom = (from: string): string =>
    dirname(createRequire(join(from, "any.js")).resolve(`${name}/package.json`));
  try {
    seenFrom(folder);
  } catch {
    const link = join(folder, "node_modules", name);
    makeFolder(dirname(link));
    await rm(link, { force: true });
    // Some file systems do not support links, and the judge works without this one.
    await symlink(seenFrom(packageRoot), link, "junction").catch(() => undefined);
  }
}

/** Updates each file of an exercise that the learner has not edited to the current version. */
export async function updateExercise(slug: string, exercises: string): Promise<void> {
  const solution = await readText(solutionFile(slug, exercises)).catch(() => null);
  // Whoever opens the solution reports why it cannot be read.
  if (solution === null) return;
  const names = ["README.md", `${slug}.ts`, `${slug}.test.ts`];
  const texts = names
    .filter((name) => existsSync(join(handedOut(slug), name)))
    .map(async (name) => [name, withLocalImports(await readText(join(handedOut(slug), name)))]);
  await updateUntouched(join(exercises, slug), Object.fromEntries(await Promise.all(texts)));
}

/** The alias `#exercise` exists only in the package, so the learner's copy of a test imports the file beside it. */
export const withLocalImports = (text: string): string => text.replaceAll(/#exercise\/[^/"]+\//g, "./");

/** Whether Node and editors treat a `.ts` file in this folder as an ES module. */
async function belongsToModules(folder: string): Promise<boolean> {
  const manifest = join(folder, "package.json");
  if (!existsSync(manifest)) return dirname(folder) !== folder && belongsToModules(dirname(folder));
  try {
    return (JSON.parse(await readText(manifest)) as { readonly type?: string }).type === "module";
  } catch {
    // Another manifest in the exercises folder does no harm, whatever this one says.
    return false;
  }
}

/** Whether a solution or its test is still unedited. */
export async function isUntouched(slug: string, file: string): Promise<boolean> {
  const ofCourse = join(handedOut(slug), basename(file));
  const isSame =
    existsSync(ofCourse) &&
    withLocalImports(await readText(ofCourse)) === withLocalImports(await readText(file));
  return isSame || wasHandedOut(await readText(file), await recordedDigestOf(file));
}

/** The file of an exercise as it was handed out. */
export async function stubText(slug: string): Promise<string> {
  return readText(join(handedOut(slug), `${slug}.ts`));
}

/** Restores the stub, and saves the previous attempt beside it. @returns the name of the saved file. */
export async function reset(slug: string, exercises: string): Promise<string> {
  const file = solutionFile(slug, exercises);
  const kept = await freeName(file);
  await retryWhileLocked(() => copyFile(file, kept));
  await writeAtomically(file, await stubText(slug));
  await updateExercise(slug, exercises);
  return basename(kept);
}

/** Saves another version of a file in the same folder. @returns its path. */
export async function keepBeside(file: string, text: string): Promise<string> {
  const kept = await freeName(file);
  await writeAtomically(kept, text);
  return kept;
}

/** `acceptor.attempt-1.ts`, `acceptor.attempt-2.ts`, … */
async function freeName(file: string): Promise<string> {
  const taken = new Set(await readdir(dirname(file)));
  const stem = basename(file).replace(/(?:\.attempt-\d+)?\.ts$/, "");
  for (let nth = 1; ; nth++) {
    const name = `${stem}.attempt-${nth}.ts`;
    if (!taken.has(name)) return join(dirname(file), name);
  }
}

/** The text of each file of an exercise, by name. */
export type ExerciseFiles = Readonly<Record<string, string>>;

/** This file in the learner's folder records the digest of each file as it was handed out. */
const noteName = ".handed-out.json";

/** The digest of the version of this file that was handed out, if its folder has a readable record of it. */
const recordedDigestOf = async (file: string): Promise<string | undefined> => {
  const note = await noteIn(dirname(file));
  return note instanceof AccessError ? undefined : note?.[basename(file)];
};

const digestOf = (text: string): string => textDigest(text).slice(0, 8);

const wasHandedOut = (text: string, recorded: string | undefined): boolean =>
  recorded === digestOf(text) || isOfCourse(text);

/** Overwrites each unedited file with its current version, and records the new digests. */
export async function updateUntouched(folder: string, files: ExerciseFiles): Promise<void> {
  const before = await noteIn(folder);
  if (before instanceof AccessError) {
    process.stderr.write(`paxoslab: ${before.message} The files beside it are not updated this time.\n`);
    return;
  }
  if (before === null)
    process.stderr.write(`paxoslab: ${join(folder, noteName)} is damaged and will be rewritten.\n`);
  const note = { ...before };
  for (const [name, text] of Object.entries(files)) {
    const file = join(folder, name);
    if (!existsSync(file)) continue;
    // An unreadable file may have been edited, so it keeps its contents and its digest.
    const here = await readText(file).catch(() => null);
    if (here === null) continue;
    if (here !== text) {
      if (!wasHandedOut(here, note[name])) continue;
      await writeAtomically(file, text);
    }
    note[name] = digestOf(text);
  }
  if (!isDeepStrictEqual(note, before))
    await writeAtomically(join(folder, noteName), `${JSON.stringify(note)}\n`);
}

/**
 * Reads the folder's record of digests, or returns null if it is damaged, or the error if it cannot be read. Without a
 * recorded digest, a file counts as edited unless `released-stubs.json` lists its contents.
 */
async function noteIn(folder: string): Promise<Partial<Record<string, string>> | AccessError | null> {
  try {
    return { ...(JSON.parse((await readStored(join(folder, noteName))) ?? "{}") as Record<string, string>) };
  } catch (error) {
    return error instanceof AccessError ? error : null;
  }
}

/** The abbreviated git blob id of a text. */
export const idOf = (text: string): string => {
  const content = withUnixLineEnds(text);
  return createHash("sha1")
    .update(`blob ${Buffer.byteLength(content)}\0${content}`)
    .digest("hex")
    .slice(0, 12);
};

/**
 * Maps each stub and visible test to the ids of all its released versions, with the current one last. `npm run hand-out`
 * writes the file.
 */
export const textsOfCourse: ReadonlyMap<string, readonly string[]> = new Map(Object.entries(releasedStubs));

/** Whether any release has handed out this text. */
export const isOfCourse = (text: string): boolean =>
  [...textsOfCourse.values()].some((ids) => ids.includes(idOf(text)));
