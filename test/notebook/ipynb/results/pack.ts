/**
 * npm packs the lessons as learners get them, without the results in the repository: `prepack` puts the files aside, and
 * `postpack` puts them back.
 */
import { existsSync } from "node:fs";
import { cp, mkdir, readdir, rm } from "node:fs/promises";
import { join } from "node:path";
import { prepareForLearners, readNotebook, writeNotebook } from "../../../../src/notebook/ipynb/index.ts";
import { packageRoot } from "../../../../src/programs/study/package-root.ts";

const folder = join(packageRoot, "notebooks");
const aside = join(packageRoot, "node_modules/.cache/lessons-with-results");

// They are still there if npm was stopped before it came to `postpack`.
if (existsSync(aside)) {
  await cp(aside, folder, { recursive: true });
  await rm(aside, { recursive: true });
}
if (process.env["npm_lifecycle_event"] === "prepack") {
  await mkdir(aside, { recursive: true });
  const lessons = (await readdir(folder)).filter((name) => name.endsWith(".ipynb"));
  for (const name of lessons) await cp(join(folder, name), join(aside, name));
  for (const name of lessons)
    await writeNotebook(join(folder, name), prepareForLearners(await readNotebook(join(folder, name))));
}
