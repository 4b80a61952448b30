import { findPackageJSON } from "node:module";

/**
 * The path of this package's `package.json`, if it has one. On Windows, Node returns it with the prefix `\\?\`, which
 * TypeScript rejects and which makes it differ from every other path to the same file.
 */
export const ownManifest: string | undefined = findPackageJSON(import.meta.url)
  ?.replace(/^\\\\\?\\UNC\\/, String.raw`\\`)
  .replace(/^\\\\\?\\/, "");
