import { stat } from "node:fs/promises";

/** A larger file would take too much memory. */
const maxCachedBytes = 5_000_000;

/** Returns a reader that gives the same object for a file until the file changes. Failures are not cached. */
export function cachedByFile<Parsed>(
  read: (file: string) => Promise<Parsed>,
): (file: string) => Promise<Parsed> {
  const known = new Map<string, { readonly stamp: string; readonly parsed: Promise<Parsed> }>();
  return async (file) => {
    // `read` explains what is wrong with a file that cannot be examined.
    const found = await stat(file, { bigint: true }).catch(() => null);
    if (found === null || found.size > maxCachedBytes) {
      known.delete(file);
      return read(file);
    }
    const stamp = `${found.ino} ${found.size} ${found.mtimeNs} ${found.ctimeNs}`;
    if (known.get(file)?.stamp !== stamp) {
      const parsed = read(file);
      known.set(file, { stamp, parsed });
      parsed.catch(() => known.delete(file));
    }
    return known.get(file)!.parsed;
  };
}
