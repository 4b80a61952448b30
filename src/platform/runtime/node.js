// @ts-check
// Chooses the Node that runs a command and its child processes. This file is plain JavaScript without dependencies,
// because it has to load on an old Node, and in a clone before anything is built.
import { spawn } from "node:child_process";
import { realpathSync, statSync } from "node:fs";
import { constants } from "node:os";
import { delimiter, dirname, join } from "node:path";
import { fallbackNode, NodeUnavailableError } from "./fallback-node.js";

/** The exit code when Node or a part of the installation is missing (EX_UNAVAILABLE). */
export const unavailableExitCode = 69;

/**
 * Whether our programs run on this Node. 24.2 is the first version that has `import.meta.main`. On Windows, `rmSync` and
 * `cpSync` fail on paths with non-ASCII letters (nodejs/node#61878), and are known to work from 24.15 and 25.9 on.
 */
function isNewEnough() {
  const [major = 0, minor = 0] = process.versions.node.split(".").map(Number);
  const [in24, in25] = process.platform === "win32" ? [15, 9] : [2, 0];
  return major > 25 || (major === 25 && minor >= in25) || (major === 24 && minor >= in24);
}

/**
 * The running Node if it is new enough, or else the fallback, which is downloaded on first use.
 *
 * @returns {string}
 * @throws {NodeUnavailableError}
 */
export function suitableNode() {
  return isNewEnough() ? process.execPath : fallbackNode();
}

/**
 * Runs a program with this process's standard streams and signals.
 *
 * @param {string} program
 * @param {readonly string[]} args
 * @param {NodeJS.ProcessEnv} [env]
 * @param {boolean} [isLinkedToParent] opens an IPC channel, whose closing tells the program that this process was killed.
 * @returns {Promise<number>} its exit code; for a signal, 128 plus its number, as in a shell.
 * @throws if the program cannot be started.
 */
export function runInstead(program, args, env = process.env, isLinkedToParent = false) {
  return new Promise((resolve, reject) => {
    // Register the handlers first, since the child may already be running when spawn returns.
    for (const signal of /** @type {const} */ (["SIGINT", "SIGTERM", "SIGHUP"])) {
      process.on(signal, () => {
        // Windows reports Ctrl-C and a closed console to every process of that console, and forwarding either would kill
        // the child before it has cleaned up. Elsewhere, Ctrl-C in a terminal reaches the whole foreground group.
        const childHasSignal = process.platform === "win32" || (signal === "SIGINT" && process.stdin.isTTY);
        if (!childHasSignal) child.kill(signal);
      });
    }
    const child = spawn(program, args, { stdio: isLinkedToParent ? [0, 1, 2, "ipc"] : "inherit", env });
    child.on("error", reject);
    child.on("exit", (code, signal) => {
      resolve(code ?? 128 + (signal === null ? 0 : constants.signals[signal]));
    });
  });
}

/** Marks the restarted process, so that it never restarts again. */
const restartVariable = "PAXOSLAB_ON_PINNED_NODE";

/**
 * Returns if this Node is new enough. Otherwise it runs the same command line on the fallback Node, and exits with the
 * exit code of that process.
 *
 * @param {{ readonly forChildren?: boolean }} [options] `forChildren` also puts the fallback into the `PATH`.
 * @returns {Promise<void>}
 */
export async function ensureNewNode({ forChildren = false } = {}) {
  const isRestarted = process.env[restartVariable] !== undefined;
  delete process.env[restartVariable];
  if (isNewEnough()) {
    if (isRestarted) exitWithParent();
    return;
  }
  try {
    if (isRestarted)
      throw new NodeUnavailableError(`it is the fallback in ${process.execPath}`, "delete that file");
    const node = fallbackNode();
    const path = forChildren ? environmentOfOwnNode(process.env, node) : {};
    const env = { ...process.env, ...path, [restartVariable]: "1" };
    const code = await runInstead(node, process.argv.slice(1), env, true).catch(() => {
      throw new NodeUnavailableError(`the fallback in ${node} cannot be started`, "delete that file");
    });
    process.exit(code);
  } catch (error) {
    if (!(error instanceof NodeUnavailableError)) throw error;
    process.stderr.write(`paxoslab: ${error.message}\n`);
    process.exit(unavailableExitCode);
  }
}

/** The parent forwards signals, but it cannot forward SIGKILL, which would leave a lab running that nobody can stop. */
function exitWithParent() {
  process.once("disconnect", () => process.kill(process.pid, "SIGTERM"));
  process.channel?.unref();
}

/**
 * The variables with which child processes find the given Node, and not another one on the machine. This matters for npm,
 * which runs on the Node that it finds and skips optional packages that do not support that version.
 *
 * @param {NodeJS.ProcessEnv} [env]
 * @param {string} [own]
 * @returns {Readonly<Record<string, string>>}
 */
export function environmentOfOwnNode(env = process.env, own = process.execPath) {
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

/** @param {string} node */
function prefixOf(node) {
  return process.platform === "win32" ? dirname(node) : dirname(dirname(node));
}

/** @param {string} path */
function isFile(path) {
  return statSync(path, { throwIfNoEntry: false })?.isFile() === true;
}
