import { execFile } from "node:child_process";
import { cpSync, globSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { promisify } from "node:util";
import { courseExercises } from "../src/judge/study/folders.ts";
import { idOf, textsOfCourse, originalExercises } from "../src/judge/study/stubs.ts";

const read = (folder: string, file: string): string => readFileSync(join(folder, file), "utf8");

/** What earlier versions kept beside the stub when a learner began again. */
const isAttempt = (path: string): boolean => /\.attempt-\d+\.ts$/.test(path);

/** The stubs and visible tests in a folder that are not those of the course today. */
const othersIn = (folder: string): readonly string[] =>
  globSync("*/*.ts", { cwd: folder })
    .map((file) => file.replaceAll("\\", "/"))
    .filter((file) => !isAttempt(file) && textsOfCourse.get(file)?.at(-1) !== idOf(read(folder, file)));

/**
 * Copies the exercises as learners get them. Somebody may have written a solution over a stub and committed it; git still has
 * the stub.
 */
export async function layAside(
  from: string = courseExercises,
  to: string = originalExercises,
): Promise<void> {
  rmSync(to, { recursive: true, force: true });
  cpSync(from, to, { recursive: true, filter: (path) => !isAttempt(path) });
  for (const file of othersIn(to)) {
    const text = await inGit(textsOfCourse.get(file)?.at(-1), from);
    if (text !== null) writeFileSync(join(to, file), text);
    const instead = text === null ? "" : ", so learners get that one from git";
    process.stdout.write(
      `exercises/${file} is not the file of the course${instead}. If you have changed it for all learners: npm run hand-out\n`,
    );
  }
}

/** Null outside a clone, in one without its history, and for what the course has never handed out. */
async function inGit(id: string | undefined, folder: string): Promise<string | null> {
  try {
    return (await promisify(execFile)("git", ["cat-file", "blob", id!], { cwd: folder })).stdout;
  } catch {
    return null;
  }
}

/** Notes the stubs and visible tests of today as the course's own. */
function handOut(): void {
  const known = new Map(textsOfCourse);
  for (const file of othersIn(courseExercises)) {
    const id = idOf(read(courseExercises, file));
    known.set(file, [...(known.get(file) ?? []).filter((one) => one !== id), id]);
  }
  const lines = [...known].map(([file, ids]) => `${JSON.stringify(file)}: ${JSON.stringify(ids)}`).sort();
  writeFileSync(
    new URL("../src/judge/study/released-stubs.json", import.meta.url),
    `{\n${lines.join(",\n")}\n}\n`,
  );
}

/** For the linter: learners would get an earlier text. */
function check(): void {
  const others = othersIn(courseExercises);
  if (others.length === 0) return;
  process.stderr.write(`Not noted as the course's own: ${others.join(", ")}. Run npm run hand-out.\n`);
  process.exitCode = 1;
}

if (import.meta.main) {
  if (process.argv.includes("--hand-out")) handOut();
  else if (process.argv.includes("--check")) check();
  else await layAside();
}
