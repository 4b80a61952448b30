/** The running installation: its version, its Node and its memory. */
export { incompleteInstallation } from "./installation.ts";
export { runInstead } from "./node.ts";
export { unavailableExitCode } from "./node-version.js";
export { version } from "./version.ts";
export { download, NpmError, type Staging } from "./download.ts";
export { usableMemory } from "./memory.ts";
export { removeTemporary, withRetries } from "./locked-files.ts";
