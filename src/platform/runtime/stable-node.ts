import { existsSync } from "node:fs";

/**
 * Returns a path to the Node binary that can be stored in a file such as a kernelspec. For Homebrew and Snap it uses the
 * link to the current version, because an upgrade deletes the versioned folder.
 */
export function stableNodePath(node: string = process.execPath): string {
  const link = node
    .replace(/\/Cellar\/([^/]+)\/[^/]+\//, "/opt/$1/")
    .replace(/\/snap\/node\/\d+\//, "/snap/node/current/");
  return existsSync(link) ? link : node;
}
