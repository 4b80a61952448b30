import { execFileSync } from "node:child_process";
import { mkdir, writeFile } from "node:fs/promises";
import { basename, join } from "node:path";
import { packageRoot } from "../../../src/judge/study/package-root.ts";

/** The releases in which running a cell counted as progress. */
export const withoutProgressFormat: readonly [string, ...string[]] = [
  "d8b131c4",
  "a66399b5",
  "01e32498",
  "f1643c5e",
];

/** The commits of which learners have copies of lessons. */
export const releases = [...withoutProgressFormat, "28cd3314", "509acf58", "4cf650b4", "f2ae0208"] as const;

const git = (...args: readonly string[]): string =>
  execFileSync("git", args, {
    cwd: packageRoot,
    encoding: "utf8",
    maxBuffer: 2 ** 28,
    stdio: ["ignore", "pipe", "ignore"],
  });

/** Writes the lessons of a release into a folder. */
export async function writeReleased(commit: string, folder: string): Promise<void> {
  await mkdir(folder, { recursive: true });
  const files = git("ls-tree", "--name-only", commit, "notebooks/").split("\n");
  for (const file of files.filter((name) => name.endsWith(".ipynb")))
    await writeFile(join(folder, basename(file)), git("show", `${commit}:${file}`));
}
