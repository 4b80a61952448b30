import { readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { isOfCourse } from "../../../src/judge/study/stubs.ts";

export const root = join(import.meta.dirname, "../../..");

/** Every exercise that has a folder. */
export const slugs = readdirSync(join(root, "exercises"), { withFileTypes: true })
  .filter((entry) => entry.isDirectory())
  .map(({ name }) => name);

/** The stub that learners get. Somebody may have committed a solution in its place: then the build has found the stub. */
export function stubFile(slug: string): string {
  const file = join(root, "exercises", slug, `${slug}.ts`);
  return isOfCourse(readFileSync(file, "utf8")) ? file : join(root, "dist/exercises", slug, `${slug}.ts`);
}
