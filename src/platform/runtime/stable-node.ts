import { copyFileSync, existsSync, mkdirSync, readFileSync, realpathSync, rmSync } from "node:fs";
import { basename, dirname, join, sep } from "node:path";
import { nodeCache } from "./fallback-node.js";

/**
 * Returns a path to the Node binary that stays valid, and so can be stored in a file such as a kernelspec.
 *
 * @param folder if `node` is the fallback Node in the user's cache, it is copied into this folder, because the cache may
 * be cleared and other users may have no access to it.
 */
export function stableNodePath(folder: string, node: string = process.execPath): string {
  const cache = nodeCache();
  if (!existsSync(cache) || !node.startsWith(realpathSync(cache) + sep)) return withoutVersion(node);
  const copy = join(folder, "bin", basename(node));
  // A running kernel may be using the old copy. No system lets us overwrite it then, and Windows does not let us remove it.
  if (existsSync(copy) && readFileSync(copy).equals(readFileSync(node))) return copy;
  mkdirSync(dirname(copy), { recursive: true });
  rmSync(copy, { force: true });
  copyFileSync(node, copy);
  return copy;
}

/** Rewrites a Homebrew or Snap path to use the link to the current version, because an upgrade deletes the versioned folder. */
function withoutVersion(node: string): string {
  const link = node
    .replace(/\/Cellar\/([^/]+)\/[^/]+\//, "/opt/$1/")
    .replace(/\/snap\/node\/\d+\//, "/snap/node/current/");
  return existsSync(link) ? link : node;
}
