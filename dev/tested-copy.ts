import { existsSync } from "node:fs";
import { basename, dirname, join } from "node:path";
import { courseExercises, shownPath } from "../src/judge/study/folders.ts";
import { isUntouched } from "../src/judge/study/stubs.ts";

/** Says which file a test in the learner's folder tests, since the command may have named the course's own. */
export async function noticeOfCopy(testFile: string, originals = courseExercises): Promise<string> {
  const slug = basename(dirname(testFile));
  const [copy, original] = [join(dirname(testFile), `${slug}.ts`), join(originals, slug, `${slug}.ts`)];
  const isEdited = existsSync(original) && !(await isUntouched(slug, original));
  const warning = isEdited
    ? ` Your edits to ${shownPath(original)} are not tested: move them to the copy.`
    : "";
  return `Testing your copy, ${shownPath(copy)}.${warning}`;
}
