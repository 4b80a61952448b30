import { execFileSync, execSync } from "node:child_process";
import { root } from "../dev/places.ts";

export const release = "509acf58";

/** Builds the release that benchmarks compare with, unless BENCH_RELEASE names a built checkout. @returns its folder. */
export function buildRelease(cwd: string): string {
  const built = process.env["BENCH_RELEASE"];
  if (built !== undefined) return built;
  execFileSync("git", ["clone", "--quiet", "--no-checkout", root, cwd]);
  execFileSync("git", ["checkout", "--quiet", release], { cwd });
  // The release has dependencies of its own, and installing them also builds it.
  execSync("npm ci", { cwd, stdio: "pipe" });
  return cwd;
}
