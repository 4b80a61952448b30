/** The running installation: its version, its Node and its memory. */
export { incompleteInstallation } from "./installation.ts";
export { unavailableExitCode, runInstead, suitableNode } from "./node.js";
export { version } from "./version.ts";
export { fallbackVersion } from "./fallback-node.js";
export { download, NpmError, type Staging } from "./download.js";
export { usableMemory } from "./memory.ts";
export { removeTemporary, withRetries } from "./locked-files.js";
