import { statSync } from "node:fs";
import { extname, join, sep } from "node:path";
import { manifestOf } from "./packages.ts";

/** The source extensions that TypeScript tries for each JavaScript extension. */
const sourcesOf: Readonly<Record<string, readonly string[]>> = {
  ".js": [".ts", ".tsx"],
  ".jsx": [".tsx", ".ts"],
  ".mjs": [".mts"],
  ".cjs": [".cts"],
};

/** The extensions that may be omitted from a path, in order of priority. */
const endings = [
  [".ts", ".tsx"],
  [".js", ".jsx"],
] as const;

/**
 * Resolves a path as TypeScript does: by substituting its extension, adding one, or finding the index file of a folder.
 *
 * @param prefersSource whether a source file takes priority over the JavaScript compiled from it. Pass false if the
 * importer is a JavaScript file.
 */
export function findFile(path: string, prefersSource = true): string | undefined {
  const extension = extname(path);
  const stem = path.slice(0, path.length - extension.length);
  const sources = (sourcesOf[extension] ?? []).map((ending) => stem + ending);
  const named = prefersSource ? [...sources, path] : [path, ...sources];
  return named.find(isFile) ?? firstFound(endings, (some) => withEnding(path, some));
}

/** The first defined result of `find`. */
export function firstFound<T>(tries: Iterable<T>, find: (each: T) => string | undefined): string | undefined {
  for (const each of tries) {
    const found = find(each);
    if (found !== undefined) return found;
  }
  return undefined;
}

function withEnding(path: string, endings: readonly string[]): string | undefined {
  return endings.map((ending) => path + ending).find(isFile) ?? indexOf(path, endings);
}

function indexOf(folder: string, endings: readonly string[]): string | undefined {
  if (!statSync(folder, { throwIfNoEntry: false })?.isDirectory()) return undefined;
  const main = mainOf(folder);
  return (
    (main === undefined ? undefined : findFile(main)) ??
    endings.map((ending) => join(folder, `index${ending}`)).find(isFile)
  );
}

function mainOf(folder: string): string | undefined {
  const main = manifestOf(folder)?.main;
  const path = typeof main === "string" ? join(folder, main) : folder;
  return path === folder || path === folder + sep ? undefined : path;
}

export function isFile(path: string): boolean {
  return statSync(path, { throwIfNoEntry: false })?.isFile() === true;
}

/** A fingerprint of a file that changes with every edit: its modification time and size, or "" if it does not exist. */
export function stampOf(path: string): string {
  const stats = statSync(path, { throwIfNoEntry: false });
  return stats?.isFile() === true ? `${stats.mtimeMs} ${stats.size}` : "";
}
