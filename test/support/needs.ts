import { spawnSync } from "node:child_process";
import type { TestOptions } from "vitest";

declare module "vitest" {
  interface TaskMeta {
    /** Why the test cannot run on this machine. The reporter prints it. */
    skippedBecause?: string;
  }
}

/**
 * Options for a test or suite that needs something outside this repository: `describe("…", needs(whyNoBrowser), …)`.
 * Each argument says what is missing and how to get it, or is undefined if nothing is. In CI nothing is skipped, so
 * that a missing program fails the run.
 */
export function needs(...reasons: readonly (string | undefined)[]): TestOptions {
  return process.env["CI"] === "true" ? {} : skipping(reasons.find((reason) => reason !== undefined));
}

/** Options for a test of something that only Linux has, such as `/proc`. */
export const needsLinux: TestOptions = skipping(process.platform === "linux" ? undefined : "they need Linux");

/** Options for a test of signals, permission bits, socket files or links to files. For a link to a folder, use a junction. */
export const needsPosix: TestOptions = skipping(
  process.platform === "win32" ? "they need Linux or macOS" : undefined,
);

/** Options for a test that creates a junction. Windows has them, but Wine, which sets this variable, does not. */
export const needsJunctions: TestOptions = skipping(
  process.platform === "win32" && "WINELOADER" in process.env ? "Wine has no junctions" : undefined,
);

/** Like {@link needs}, but skips in CI too. */
export function skipping(reason: string | undefined): TestOptions {
  return reason === undefined ? {} : { skip: true, meta: { skippedBecause: reason } };
}

/** A reason for {@link needs} if the program is not on the path. */
export function whyNoProgram(program: string, debianPackage = program): string | undefined {
  if (spawnSync(program, ["--version"]).error === undefined) return undefined;
  return `${program} was not found: on Debian, install ${debianPackage}`;
}

/** A reason for {@link needs} if git cannot read these commits, as in a shallow clone or an unpacked archive. */
export function whyNoHistory(...commits: readonly string[]): string | undefined {
  const isPresent = (commit: string): boolean =>
    spawnSync("git", ["cat-file", "-e", `${commit}^{commit}`], { cwd: import.meta.dirname }).status === 0;
  return commits.every(isPresent) ? undefined : "git lacks the earlier releases: run git fetch --unshallow";
}
