import { existsSync } from "node:fs";
import { dirname, isAbsolute, join, relative, resolve } from "node:path";
import { catalogue, catalogued } from "../core/index.ts";
import { readTextSync } from "../../platform/files/index.ts";
import { packageRoot } from "./package-root.ts";
import envPaths from "env-paths";

/** The package's stubs and visible tests. Learners edit copies of them. */
export const courseExercises = join(packageRoot, "exercises");

/**
 * The folder of the learner's exercises, which has a subfolder for each. It is in the work folder, unless {@link exercisesFolder}
 * finds another.
 */
export const exercisesHere = (work: string = defaultWorkFolder()): string =>
  exercisesFolder() ?? join(work, "exercises");

/**
 * The folder that the learner has chosen: PAXOSLAB_EXERCISES, or else the nearest `exercises` folder of their own project, at or
 * above `from`. Null if there is neither.
 */
export function exercisesFolder(from: string = process.cwd()): string | null {
  const chosen = process.env["PAXOSLAB_EXERCISES"];
  if (chosen !== undefined && chosen !== "") return resolve(chosen);
  for (let folder = resolve(from); ; folder = dirname(folder)) {
    const exercises = join(folder, "exercises");
    if (belongsToLearner(exercises)) return exercises;
    if (dirname(folder) === folder) return null;
  }
}

const belongsToLearner = (exercises: string): boolean =>
  catalogue.some(({ slug }) => existsSync(join(exercises, slug))) && !belongsToCourse(exercises);

/** Whether the folder is part of any clone or installation of this package, or a copy of the folder of an earlier release. */
function belongsToCourse(exercises: string): boolean {
  if (existsSync(join(exercises, "handed-out.txt"))) return true;
  const manifest = join(dirname(exercises), "package.json");
  // Not parsed, because a syntax error in the learner's own package.json must not hide their exercises.
  return existsSync(manifest) && /"name"\s*:\s*"paxoslab"/.test(readTextSync(manifest));
}

/** Where the learner's solution of an exercise is, or would be. @throws RangeError if there is no such exercise. */
export function solutionFile(slug: string, exercises: string): string {
  return join(exercises, catalogued(slug).slug, `${slug}.ts`);
}

/** A path for display: relative to the working directory if it is inside it, and otherwise unchanged. */
export function shownPath(path: string): string {
  const relativePath = relative(process.cwd(), path);
  return relativePath.startsWith("..") || isAbsolute(relativePath) ? path : relativePath;
}

/**
 * The folder for the learner's copies: PAXOSLAB_WORK if it is set, and otherwise `work`, which is in the repository if the
 * package is a Git clone and in the user's data folder if not.
 */
export function defaultWorkFolder(): string {
  const chosen = process.env["PAXOSLAB_WORK"];
  if (chosen !== undefined && chosen !== "") return resolve(chosen);
  const isClone = existsSync(join(packageRoot, ".git"));
  if (isClone) return join(packageRoot, "work");
  return formerWorkFolder() ?? join(envPaths("paxoslab", { suffix: "" }).data, "work");
}

/** The work that a release before 0.6.0 stored under a relative XDG_DATA_HOME, which env-paths ignores as invalid. */
function formerWorkFolder(): string | undefined {
  const dataHome = process.env["XDG_DATA_HOME"];
  if (!dataHome || isAbsolute(dataHome)) return undefined;
  const folder = resolve(dataHome, "paxoslab", "work");
  return existsSync(folder) ? folder : undefined;
}
