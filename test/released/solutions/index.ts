/** The reference solutions of release 0.4.0, for the exercises that have renamed a function since. */
import { readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";

export const solutionsOf040 = readdirSync(import.meta.dirname)
  .filter((name) => name.endsWith(".reference.txt"))
  .map((name) => ({
    slug: name.split(".")[0]!,
    text: readFileSync(join(import.meta.dirname, name), "utf8"),
  }));
