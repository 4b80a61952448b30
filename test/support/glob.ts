import { globSync } from "node:fs";
import { join } from "node:path";

/**
 * The sorted, absolute paths that match a pattern. The folder is not part of the pattern, because its name may contain brackets.
 *
 * @throws Error if nothing matches, since a test that loops over no files would pass.
 */
export function globIn(folder: string, pattern: string): readonly string[] {
  const matches = globSync(pattern, { cwd: folder });
  if (matches.length === 0) throw new Error(`Nothing in ${folder} matches ${pattern}.`);
  return matches.map((match) => join(folder, match)).toSorted();
}
