/**
 * Writes the types of the lessons' variables into `../generated`, which Git ignores. `npm run types` and `npm run lint` run
 * this first. The tests import only types from there, so they also run without it.
 */
import { mkdirSync, rmSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { written } from "../lessons.ts";
import { typesModule } from "./lesson-code.ts";

const folder = join(import.meta.dirname, "../generated");
rmSync(folder, { recursive: true, force: true });
mkdirSync(folder);
for (const { slug, notebook } of written) writeFileSync(join(folder, `${slug}.ts`), typesModule(notebook));
const entries = written.map(({ slug }) => `  "${slug}": import("./${slug}.ts").Variables;\n`);
writeFileSync(join(folder, "index.ts"), `export interface LessonVariables {\n${entries.join("")}}\n`);
