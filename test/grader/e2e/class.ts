import { join } from "node:path";
import { readFile } from "node:fs/promises";
import { writeFiles, zip } from "../fixtures.ts";

const course = join(import.meta.dirname, "../../..");

export const fromCourse = (path: string): string => join(course, path);

/** A name that a page must not take for markup, nor a table for a formula. */
export const crooked = `=1+1"><img src=x onerror="window.hacked=1">\n🦊 O'Hara`;

/** A class that hands in `ballots` in every way there is, rightly and wrongly; and something else. */
export async function writeClass(folder: string): Promise<void> {
  const right = await readFile(fromCourse("solutions/ballots/ballots.ts"));
  const stub = await readFile(fromCourse("exercises/ballots/ballots.ts"));
  await writeFiles(folder, {
    "Asha/ballots.ts": right,
    "Bela/exercises/ballots/ballots.ts": stub,
    [`${crooked}/ballots.ts`]: stub,
    ...Object.fromEntries([1, 2, 3, 4].map((nth) => [`Student ${nth}/ballots/ballots.ts`, right])),
    "Nobody/essay.txt": "On ballots.",
    "Chandra.zip": await zip({ "Chandra/ballots.ts": right }),
    "Damaged.zip": "this is no archive",
  });
}
