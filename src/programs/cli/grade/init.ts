import { existsSync } from "node:fs";
import { readdir, readFile, writeFile } from "node:fs/promises";
import { dirname, join, isAbsolute, normalize, relative } from "node:path";
import { fileURLToPath } from "node:url";
import { catalogue } from "../../../course/judge/index.ts";
import { makeFolder } from "../../../notebook/files/index.ts";
import { badUsage, cannotBeWritten } from "../errors.ts";
import { gradeExitCode } from "../exit-codes.ts";
import { courseIn, fileError } from "./course.ts";
import type { GradeFlags, GeneratedFile } from "./deliver.ts";
import { packPackage } from "./pack.ts";
import { gradescope, actions, coursePath } from "./templates.ts";

const kinds = { gradescope, actions };

/** Writes the files that run the grader on another platform. Never overwrites files. */
export async function init(
  kind: keyof typeof kinds,
  paths: readonly string[],
  { exercise = [], course }: GradeFlags,
): Promise<void> {
  const [folder] = paths;
  if (folder === undefined || paths.length > 1) throw badUsage("Name one folder, into which --init writes.");
  const ofCourse = course === undefined ? [] : await courseFiles(course);
  const unknown = exercise.find((slug) => !catalogue.some((one) => one.slug === slug));
  if (unknown !== undefined) throw badUsage(`There is no exercise "${unknown}".`);
  const chosen = kinds[kind];
  const there = chosen.places.map((path) => join(folder, path)).find((path) => existsSync(path));
  if (there !== undefined) {
    throw fileError(`${there} is there already: move it away, or name another folder.`);
  }
  // Before the package is packed, which takes a while.
  await writing(folder, () => makeFolder(folder));
  const made = await chosen.make(await packSelf(), exercise, ofCourse);
  await writing(folder, async () => {
    for (const file of made) await write(folder, file);
  });
}

async function writing(folder: string, work: () => void | Promise<void>): Promise<void> {
  try {
    await work();
  } catch (error) {
    throw cannotBeWritten(folder, error, gradeExitCode.file);
  }
}

async function write(folder: string, { path, content }: GeneratedFile): Promise<void> {
  const place = join(folder, path);
  makeFolder(dirname(place));
  // `wx` fails if the file has appeared meanwhile.
  await writeFile(place, content, { flag: "wx" });
  console.log(place);
}

const root = fileURLToPath(new URL("../../../..", import.meta.url));

/** This very package as a tarball, because no registry has it. */
function packSelf(): Promise<Uint8Array> {
  if (!existsSync(join(root, "dist/programs/cli/bin.js")))
    throw fileError("This copy of paxoslab is not built yet: npm run build.");
  return packPackage(root);
}

/** The file of `--course` and the exercises that it adds, for a machine that has neither. */
async function courseFiles(file: string): Promise<readonly GeneratedFile[]> {
  const { exercises } = await courseIn(file);
  const made: GeneratedFile[] = [{ path: coursePath, content: await readFile(file) }];
  for (const exercise of exercises) {
    const folder = normalize(exercise);
    if (isAbsolute(folder) || folder.startsWith("..")) {
      throw fileError(
        `${file}: the exercise ${exercise} has to lie below the folder of this file, so that both can be sent along.`,
      );
    }
    made.push(...(await filesBelow(join(dirname(file), folder), join(dirname(coursePath), folder))));
  }
  return made;
}

async function filesBelow(folder: string, target: string): Promise<readonly GeneratedFile[]> {
  const entries = await readdir(folder, { recursive: true, withFileTypes: true });
  const files = entries
    .filter((entry) => entry.isFile())
    .map((entry) => join(entry.parentPath, entry.name))
    .filter((path) => !relative(folder, path).split(/[\\/]/).includes("node_modules"));
  return Promise.all(
    files.map(async (path) => ({
      path: join(target, relative(folder, path)).replaceAll("\\", "/"),
      content: await readFile(path),
    })),
  );
}
