import { statSync } from "node:fs";
import { extname, join, sep } from "node:path";
import { readManifest } from "./packages.ts";

/** The source extensions that TypeScript tries for each JavaScript extension. */
const sourceExtensions: Readonly<Record<string, readonly string[]>> = {
  ".js": [".ts", ".tsx"],
  ".jsx": [".tsx", ".ts"],
  ".mjs": [".mts"],
  ".cjs": [".cts"],
};

/** The extensions that may be omitted from a path, in order of priority. */
const extensions = [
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
  const sources = (sourceExtensions[extension] ?? []).map((suffix) => stem + suffix);
  const named = prefersSource ? [...sources, path] : [path, ...sources];
  return named.find(isFile) ?? firstFound(extensions, (group) => withExtension(path, group));
}

/** The first defined result of `find`. */
export function firstFound<T>(
  candidates: Iterable<T>,
  find: (candidate: T) => string | undefined,
): string | undefined {
  for (const candidate of candidates) {
    const found = find(candidate);
    if (found !== undefined) return found;
  }
  return undefined;
}

function withExtension(path: string, extensions: readonly string[]): string | undefined {
  return extensions.map((suffix) => path + suffix).find(isFile) ?? findIndexFile(path, extensions);
}

function findIndexFile(folder: string, extensions: readonly string[]): string | undefined {
  if (!statSync(folder, { throwIfNoEntry: false })?.isDirectory()) return undefined;
  const main = mainFile(folder);
  return (
    (main === undefined ? undefined : findFile(main)) ??
    extensions.map((suffix) => join(folder, `index${suffix}`)).find(isFile)
  );
}

function mainFile(folder: string): string | undefined {
  const main = readManifest(folder)?.main;
  const path = typeof main === "string" ? join(folder, main) : folder;
  return path === folder || path === folder + sep ? undefined : path;
}

export function isFile(path: string): boolean {
  return statSync(path, { throwIfNoEntry: false })?.isFile() === true;
}

/** A fingerprint of a file that changes with every edit: its modification time and size, or "" if it does not exist. */
export function fileStamp(path: string): string {
  const stats = statSync(path, { throwIfNoEntry: false });
  return stats?.isFile() === true ? `${stats.mtimeMs} ${stats.size}` : "";
}
