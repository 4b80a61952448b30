/** Starts child processes, and lets them find the Node that we run on. */
import { spawn } from "node:child_process";
import { realpathSync, statSync } from "node:fs";
import { constants } from "node:os";
import { delimiter, dirname, join } from "node:path";

/**
 * Runs a program with this process's standard streams and signals.
 *
 * @returns its exit code; for a signal, 128 plus its number, as in a shell.
 * @throws if the program cannot be started.
 */
export function runInstead(
  program: string,
  args: readonly string[],
  env: NodeJS.ProcessEnv = process.env,
): Promise<number> {
  return new Promise((resolve, reject) => {
    // Register the handlers first, since the child may already be running when spawn returns.
    for (const signal of ["SIGINT", "SIGTERM", "SIGHUP"] as const) {
      process.on(signal, () => {
        // Windows reports Ctrl-C and a closed console to every process of that console, and forwarding either would kill
        // the child before it has cleaned up. Elsewhere, Ctrl-C in a terminal reaches the whole foreground group.
        const childHasSignal = process.platform === "win32" || (signal === "SIGINT" && process.stdin.isTTY);
        if (!childHasSignal) child.kill(signal);
      });
    }
    const child = spawn(program, args, { stdio: "inherit", env });
    child.on("error", reject);
    child.on("exit", (code, signal) => {
      resolve(code ?? 128 + (signal === null ? 0 : constants.signals[signal]));
    });
  });
}

/**
 * The variables with which child processes find the given Node, and not another one on the machine. This matters for npm,
 * which runs on the Node that it finds and skips optional packages that do not support that version.
 */
export function environmentOfOwnNode(
  env: NodeJS.ProcessEnv = process.env,
  own: string = process.execPath,
): Readonly<Record<string, string>> {
  const name = process.platform === "win32" ? "node.exe" : "node";
  const folders = (env["PATH"] ?? "").split(delimiter).filter((folder) => folder !== "");
  const index = folders.findIndex((folder) => isFile(join(folder, name)));
  const other = index < 0 ? undefined : realpathSync(join(folders[index] ?? "", name));
  if (other === realpathSync(own)) return {};
  // Insert it just before the other Node rather than at the front, so that other programs in its folder shadow as
  // little as possible.
  folders.splice(index < 0 ? folders.length : index, 0, dirname(own));
  return {
    PATH: folders.join(delimiter),
    // npm derives the location of its settings and global packages from the path of Node, unless this is set.
    ...(other !== undefined && env["PREFIX"] === undefined && { PREFIX: prefixOf(other) }),
  };
}

function prefixOf(node: string): string {
  return process.platform === "win32" ? dirname(node) : dirname(dirname(node));
}

function isFile(path: string): boolean {
  return statSync(path, { throwIfNoEntry: false })?.isFile() === true;
}
