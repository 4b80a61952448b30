import { copyFileSync, existsSync, linkSync, mkdirSync, realpathSync, rmSync } from "node:fs";
import { basename, dirname, join, sep } from "node:path";
import { nodeCache } from "./fallback-node.js";

/**
 * A path of this Node that is safe to store in a file, such as a kernel specification.
 *
 * @param folder receives the binary if it is the fallback Node, because the cache may be cleared, and other users who
 * read the file may have no access to it.
 */
export function stableNodePath(folder: string, node: string = process.execPath): string {
  const cache = nodeCache();
  if (!existsSync(cache) || !node.startsWith(realpathSync(cache) + sep)) return withoutVersion(node);
  const copy = join(folder, "bin", basename(node));
  mkdirSync(dirname(copy), { recursive: true });
  // A running kernel may be using the old copy, which can be removed but not overwritten.
  rmSync(copy, { force: true });
  try {
    linkSync(node, copy);
  } catch {
    // Hard links do not cross file systems.
    copyFileSync(node, copy);
  }
  return copy;
}

/** Homebrew and Snap delete the folder of a version when they upgrade it, but keep a link to the current one. */
function withoutVersion(node: string): string {
  const link = node
    .replace(/\/Cellar\/([^/]+)\/[^/]+\//, "/opt/$1/")
    .replace(/\/snap\/node\/\d+\//, "/snap/node/current/");
  return existsSync(link) ? link : node;
}
