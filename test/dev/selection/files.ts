import { spawnSync } from "node:child_process";

/**
 * The files that have been edited, added or removed since the working tree branched off from a commit, whether or not that
 * has been committed. A renamed file is listed under both names.
 *
 * @param since by default `origin/main`, or `main` in a repository without it.
 * @throws Error with git's message.
 */
export function changedFiles(cwd: string, since?: string): readonly string[] {
  const git = (...args: readonly string[]): string => {
    const { error, status, stdout, stderr } = spawnSync("git", args, { cwd, encoding: "utf8" });
    if (status !== 0) throw error ?? new Error(stderr.trim());
    return stdout;
  };
  const base = since ?? (git("for-each-ref", "refs/remotes/origin/main") === "" ? "main" : "origin/main");
  const tracked = git(
    "diff",
    "--name-only",
    "--no-renames",
    "-z",
    "--merge-base",
    "--end-of-options",
    base,
    "--",
  );
  return (tracked + git("ls-files", "--others", "--exclude-standard", "-z")).split("\0").slice(0, -1);
}
