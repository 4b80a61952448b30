import { existsSync } from "node:fs";
import { join } from "node:path";
import { readText, readTextSync } from "../../platform/files/index.ts";
import { catalogued } from "../core/index.ts";
import { packageRoot } from "./package-root.ts";
import { handedOut, isOfCourse } from "./stubs.ts";

/**
 * Whether the reference solution is among those that the course hides. A missing file counts as hidden too, because deleting it
 * is the only way to keep it from learners who can read the disk.
 */
export const isSolutionHidden = (slug: string, hidden: readonly string[]): boolean =>
  hidden.includes(slug) || !existsSync(solutionPath(slug));

/** The reference, including the comment that explains why it is correct. @throws RangeError if the course has deleted it. */
export async function solutionText(slug: string): Promise<string> {
  if (!existsSync(solutionPath(slug)))
    throw new RangeError(`This course does not show the solution of ${slug}.`);
  return readText(solutionPath(slug));
}

/**
 * The texts that the grader's plagiarism check compares submissions with, including a hidden solution. A text is empty if its
 * file is missing.
 */
export function givenTexts(
  slug: string,
): Readonly<Record<"stub" | "task" | "solution", string>> & { readonly wasHandedOut: typeof isOfCourse } {
  const textOf = (file: string): string => (existsSync(file) ? readTextSync(file) : "");
  const folder = handedOut(slug);
  return {
    stub: textOf(join(folder, `${slug}.ts`)),
    task: textOf(join(folder, "README.md")),
    solution: textOf(solutionPath(slug)),
    wasHandedOut: isOfCourse,
  };
}

/** The path of the reference solution. */
export function solutionPath(slug: string): string {
  const ofCourse = catalogued(slug).packed?.folder;
  return ofCourse === undefined
    ? join(packageRoot, "solutions", slug, `${slug}.ts`)
    : join(ofCourse, "solution.ts");
}
