import { fileURLToPath } from "node:url";

/** The command `paxoslab` as it is shipped; dev/build.ts keeps it up to date. */
export const program = fileURLToPath(new URL("../../dist/cli/bin.js", import.meta.url));
