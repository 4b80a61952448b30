import { join } from "node:path";

export const root = join(import.meta.dirname, "..");

/** Where the static site is, beside the lab. */
export const sitePath = "/site-of-the-course/";

/** Where the process behind Vite listens, and the lab's token. */
export interface Ports {
  readonly lab: number;
  readonly site: number;
  readonly token: string;
}

/** Files that the kernel specs, links and scripts of earlier versions start, and the files that have replaced them. */
export const formerEntries: Readonly<Record<string, string>> = {
  "dist/notebook/kernel/main.js": "dist/kernel/main.js",
  "dist/programs/cli/bin.js": "dist/cli/bin.js",
  "dist/programs/cli/kernel-bin.js": "dist/kernel/commands/kernel-bin.js",
};
