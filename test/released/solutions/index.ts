/** The stubs and reference solutions of release 0.4.0, for the exercises that have renamed something since. */
import { readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";

export const renamedExercises = readdirSync(import.meta.dirname).flatMap(
  (name) => /^(.+)\.stub\.txt$/.exec(name)?.[1] ?? [],
);

export const textIn040 = (slug: string, kind: "stub" | "reference"): string =>
  readFileSync(join(import.meta.dirname, `${slug}.${kind}.txt`), "utf8");
