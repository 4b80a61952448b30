import { join } from "node:path";
import { existsSync } from "node:fs";
import { catalogue } from "../core/index.ts";
import { courseExercises, shownPath, solutionFile } from "./folders.ts";
import { isUntouched } from "./stubs.ts";

/**
 * Says of each exercise that Vitest's filters select whether the learner's copy takes the place of the course's file.
 *
 * @param exercises the folder of the learner's copies.
 */
export async function noticesOfCopies(
  exercises: string,
  filters: readonly string[],
  originals = courseExercises,
): Promise<readonly string[]> {
  const notices: string[] = [];
  for (const { slug } of catalogue) {
    const [copy, original] = [solutionFile(slug, exercises), solutionFile(slug, originals)];
    const tests = [exercises, originals].map((folder) => slashed(join(folder, slug, `${slug}.test.ts`)));
    const isSelected =
      filters.length === 0 || filters.some((filter) => tests.some((test) => test.includes(slashed(filter))));
    if (!isSelected || !existsSync(copy)) continue;
    const isEdited = existsSync(original) && !(await isUntouched(slug, original));
    const warning = isEdited
      ? ` Your edits to ${shownPath(original)} are not tested: move them to the copy.`
      : "";
    notices.push(`Testing your copy, ${shownPath(copy)}.${warning}`);
  }
  return notices;
}

const slashed = (path: string): string => path.replaceAll("\\", "/").replace(/^\.\//, "");
