/** Exercises that a course adds to those of the package. */
import { existsSync, statSync } from "node:fs";
import { basename, dirname, join, resolve } from "node:path";
import { build, type BuildOptions, type Plugin } from "esbuild";
import { fileLimits, requireSize } from "../../../notebook/files/index.ts";
import {
  addCourseExercise,
  loadExercise,
  misjudged,
  type PackedExercise,
} from "../../../course/judge/index.ts";
import { notFoundMessage } from "../../../text/index.ts";

/**
 * Adds exercises that stand in folders of the course to those of the package.
 *
 * @param folders as the course file has them: relative to it.
 * @throws RangeError in a sentence if one of them is no exercise, or does not judge its own solution and bugs rightly.
 */
export async function addExercises(folders: readonly string[], courseFile: string): Promise<void> {
  for (const folder of folders) {
    const packed = await pack(resolve(dirname(courseFile), folder));
    await addCourseExercise(packed);
    const [first] = misjudged(await loadExercise(packed.slug));
    if (first !== undefined)
      throw new RangeError(`${packed.slug}/judge.ts: ${first}. Fix its cases before you grade with them.`);
  }
}

async function pack(folder: string): Promise<PackedExercise> {
  const slug = basename(folder);
  const file = join(folder, "judge.ts");
  if (!/^[a-z][a-z0-9-]*$/.test(slug))
    throw new RangeError(
      `The folder of an exercise has its name: lower-case letters, digits and hyphens, not "${slug}".`,
    );
  if (!existsSync(file))
    throw new RangeError(`${notFoundMessage("File", file)} (it defines how "${slug}" is judged)`);
  requireSize(file, statSync(file).size, fileLimits.source);
  try {
    return { slug, folder, script: await bundled(file, { logLevel: "silent", tsconfigRaw: "{}" }) };
  } catch (error) {
    const [line = ""] = (error as Error).message.split("\n").slice(1);
    throw new RangeError(`${file} cannot be read: ${line || (error as Error).message}`, { cause: error });
  }
}

/** A file with all that it imports, as one module of JavaScript for Node. */
export async function bundled(
  file: string,
  options: Pick<BuildOptions, "logLevel" | "tsconfigRaw"> = {},
): Promise<string> {
  const { outputFiles } = await build({
    ...options,
    entryPoints: [file],
    bundle: true,
    write: false,
    format: "esm",
    platform: "node",
    plugins: [externalCoursePlugin],
  });
  return outputFiles[0]!.text;
}

/** What it imports of the course is not bundled: a value has to be of the same class everywhere. */
const externalCoursePlugin: Plugin = {
  name: "the package as it is",
  setup(building) {
    building.onResolve({ filter: /^paxoslab\// }, ({ path }) => ({
      path: import.meta.resolve(path),
      external: true,
    }));
  },
};
