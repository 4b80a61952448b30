import { execFileSync, execSync } from "node:child_process";
import { existsSync } from "node:fs";
import { join } from "node:path";
import { pathToFileURL } from "node:url";
import { root } from "../dev/places.ts";

export const release = "509acf58";

/** Builds the release that benchmarks compare with, unless BENCH_RELEASE names a built checkout. @returns its folder. */
export function buildRelease(cwd: string, commit = release): string {
  const built = process.env["BENCH_RELEASE"];
  if (built !== undefined) return built;
  execFileSync("git", ["clone", "--quiet", "--no-checkout", root, cwd]);
  execFileSync("git", ["checkout", "--quiet", commit], { cwd });
  // The release has dependencies of its own, and installing them also builds it.
  execSync("npm ci", { cwd, stdio: "pipe" });
  return cwd;
}

/** Imports a module of a checkout's `src`. @param formerPath its path in releases up to 0.5.0. */
export async function sourceIn<Module>(checkout: string, path: string, formerPath = path): Promise<Module> {
  const file = join(checkout, "src", existsSync(join(checkout, "src/programs")) ? formerPath : path);
  return (await import(pathToFileURL(file).href)) as Module;
}
