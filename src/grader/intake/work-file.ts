/** Reads the file into which the site saves all of a learner's work, which students hand in as it is. */
import { decodeText, parseWorkFile, workFormat } from "../../platform/files/index.ts";
import { asUnreadable, IntakeProblem, type Entry } from "./entry.ts";
import { isWorkFile } from "./naming.ts";

export const isInWorkFile = (path: string): boolean => /\.json(?:\.txt)?\/[^/]+$/i.test(path);

/** A work file that has been renamed is recognised by its first field. */
export async function holdsWork(entry: Entry): Promise<boolean> {
  if (isWorkFile(entry.path)) return true;
  if (!/\.json(?:\.txt)?$/i.test(entry.path)) return false;
  const start = await entry.read(255).catch(asUnreadable);
  return start !== null && decodeText(start).text.includes(`"${workFormat}"`);
}

/**
 * The current solutions, with the work file as their folder. A file without any is returned itself, so that it is left over.
 *
 * @throws IntakeProblem
 */
export function solutionsInWorkFile(file: Entry, bytes: Uint8Array): readonly Entry[] {
  const solutions = Object.entries(parse(bytes, file.path)).flatMap(([path, text]): Entry[] => {
    const slug = /^exercises\/([\w-]+)\/\1\.ts$/.exec(path)?.[1];
    if (slug === undefined || typeof text !== "string") return [];
    const read: Entry["read"] = async (maxBytes) => Buffer.from(text).subarray(0, maxBytes + 1);
    return [{ path: `${file.path}/${slug}.ts`, kind: "file", read }];
  });
  return solutions.length === 0 ? [file] : solutions;
}

function parse(bytes: Uint8Array, name: string): Readonly<Record<string, unknown>> {
  try {
    return parseWorkFile(decodeText(bytes).text, name).files;
  } catch (cause) {
    throw new IntakeProblem((cause as Error).message, { cause });
  }
}
