/**
 * Runs lessons and stores their results in them: `npm run lessons`, or `npm run lessons -- notebooks/00*.ipynb`. A figure is
 * drawn again only if it has changed.
 */
import { spawnSync } from "node:child_process";
import { mkdtemp, rm } from "node:fs/promises";
import { tmpdir } from "node:os";
import { basename, join } from "node:path";
import { readNotebook, writeNotebook } from "../../../src/kernel/ipynb/index.ts";
import { packageRoot } from "../../../src/judge/study/package-root.ts";
import { build } from "../../../dev/build.ts";
import { globIn } from "../../support/glob.ts";
import { draw } from "./draw.ts";
import { digestOf, drawingsIn, picturesIn, withPictures, withResults } from "./stored.ts";

const lessons = process.argv.length > 2 ? process.argv.slice(2) : globIn(packageRoot, "notebooks/*.ipynb");
const folder = await mkdtemp(join(tmpdir(), "lessons-"));
await build();
const program = join(packageRoot, "dist/cli/bin.js");
const { status } = spawnSync(process.execPath, [program, "run", ...lessons, "--out", folder], {
  stdio: "inherit",
  // As in the tests, the lessons must not find exercises that the author has solved.
  env: { ...process.env, PAXOSLAB_WORK: join(folder, "work") },
});
if (status !== 0) process.exit(status ?? 1);
const stored = await Promise.all(lessons.map(async (file) => readNotebook(file)));
const ran = await Promise.all(lessons.map(async (file) => readNotebook(join(folder, basename(file)))));
const known = new Map(stored.flatMap((lesson) => [...picturesIn(lesson)]));
const drawings = new Map(ran.flatMap(drawingsIn).map((drawing) => [digestOf(drawing), drawing]));
const missing = [...drawings].filter(([digest]) => !known.has(digest));
console.log(`${missing.length} of ${drawings.size} figures are new.`);
const drawn = await draw(missing.map(([, drawing]) => drawing));
const pictures = new Map([...known, ...missing.map(([digest], nth) => [digest, drawn[nth]!] as const)]);
for (const [nth, file] of lessons.entries()) {
  await writeNotebook(file, withPictures(withResults(stored[nth]!, ran[nth]!), pictures));
}
await rm(folder, { recursive: true });
