import { existsSync } from "node:fs";
import { writeFile } from "node:fs/promises";
import { dirname, join } from "node:path";
import { fileURLToPath } from "node:url";
import { catalogue } from "../../../judge/core/index.ts";
import { makeFolder } from "../../../platform/files/index.ts";
import { nameOfZone } from "../../course/times.ts";
import { badUsage, cannotBeWritten, courseFileOf, warn } from "../../../platform/command/index.ts";
import { gradeExitCode } from "../exit-codes.ts";
import { bundleCourse } from "./bundled-course.ts";
import { fileError } from "./course.ts";
import type { GradeFlags, GeneratedFile } from "./deliver.ts";
import { warnOfDoubt } from "./doubts.ts";
import { packGrader } from "./pack.ts";
import { rulesNotApplied } from "./platform-rules.ts";
import { gradescope, actions, referenceNotice } from "./templates.ts";

const kinds = { gradescope, actions };

/** Writes the files that run the grader on another platform. Never overwrites files. */
export async function init(
  kind: keyof typeof kinds,
  paths: readonly string[],
  { exercise = [], course: given }: GradeFlags,
): Promise<void> {
  const [folder] = paths;
  if (folder === undefined || paths.length > 1) throw badUsage("--init needs exactly one output folder.");
  const course = courseFileOf(given);
  const bundled = course === undefined ? null : await bundleCourse(course, exercise);
  const unknown = exercise.find((slug) => !catalogue.some((entry) => entry.slug === slug));
  if (unknown !== undefined) throw badUsage(`Unknown exercise "${unknown}".`);
  const chosen = kinds[kind];
  const existing = chosen.paths.map((path) => join(folder, path)).find((path) => existsSync(path));
  if (existing !== undefined) {
    throw fileError(`${existing} already exists. Move it away, or choose another folder.`);
  }
  // Fail before packing the package, which takes a while.
  await withWriteErrors(folder, () => makeFolder(folder));
  const notApplied = bundled === null ? [] : rulesNotApplied(kind, bundled, exercise);
  // The course's weights refer to the checks of their exercises.
  const needed = [...exercise, ...(bundled?.course.weights.keys() ?? [])];
  const unneeded = catalogue.flatMap(({ slug }) =>
    exercise.length === 0 || needed.includes(slug) ? [] : slug,
  );
  const made = await chosen.make({
    tarball: await packSelf(unneeded),
    exercises: exercise,
    course: bundled?.files ?? [],
    timeZone: nameOfZone(bundled?.course.timeZone ?? ""),
    notApplied,
  });
  await withWriteErrors(folder, async () => {
    for (const file of made) await write(folder, file);
  });
  warn(referenceNotice);
  if (notApplied.length > 0)
    warnOfDoubt({ text: `Some rules of ${course} are not applied on this platform:`, lines: notApplied });
}

async function withWriteErrors(folder: string, work: () => void | Promise<void>): Promise<void> {
  try {
    await work();
  } catch (error) {
    throw cannotBeWritten(folder, error, gradeExitCode.file);
  }
}

async function write(folder: string, { path, content }: GeneratedFile): Promise<void> {
  const target = join(folder, path);
  makeFolder(dirname(target));
  // `wx` fails if the file has appeared meanwhile.
  await writeFile(target, content, { flag: "wx" });
  console.log(target);
}

const root = fileURLToPath(new URL("../../../..", import.meta.url));

/** Packs this package itself as a tarball, because it is not published in a registry. */
function packSelf(unneeded: readonly string[]): Promise<Uint8Array> {
  if (!existsSync(join(root, "dist/cli/bin.js")))
    throw fileError("This copy of paxoslab has not been built. Run npm run build.");
  return packGrader(root, unneeded);
}
