/** Loads a course's custom exercises. */
import { existsSync, statSync } from "node:fs";
import { basename, dirname, join, resolve } from "node:path";
import { bundleModule } from "../../judge/submission/bundle-module.ts";
import { notFoundMessage, fileLimits, requireSize } from "../../platform/files/index.ts";
import { addCourseExercise, loadExercise, misjudged, type PackedExercise } from "../../judge/core/index.ts";

/**
 * Registers the custom exercises in the course's folders alongside the built-in ones.
 *
 * @param folders relative to the course file.
 * @throws RangeError if a folder is not a valid exercise, or its judge misjudges its own solution or planted bugs.
 */
export async function addExercises(folders: readonly string[], courseFile: string): Promise<void> {
  for (const folder of folders) {
    const packed = await pack(resolve(dirname(courseFile), folder));
    await addCourseExercise(packed);
    const [first] = misjudged(await loadExercise(packed.slug));
    if (first !== undefined)
      throw new RangeError(`${packed.slug}/judge.ts: ${first}. Fix its checks before you grade with them.`);
  }
}

async function pack(folder: string): Promise<PackedExercise> {
  const slug = basename(folder);
  const file = join(folder, "judge.ts");
  if (!/^[a-z][a-z0-9-]*$/.test(slug))
    throw new RangeError(
      `An exercise is named after its folder, so "${slug}" must consist of lower-case letters, digits and hyphens.`,
    );
  if (!existsSync(file))
    throw new RangeError(`${notFoundMessage("File", file)} (it defines how "${slug}" is judged)`);
  requireSize(file, statSync(file).size, fileLimits.source);
  try {
    return { slug, folder, script: await bundleModule(file, { logLevel: "silent", tsconfigRaw: "{}" }) };
  } catch (error) {
    const [line = ""] = (error as Error).message.split("\n").slice(1);
    throw new RangeError(`${file} cannot be read: ${line || (error as Error).message}`, { cause: error });
  }
}
