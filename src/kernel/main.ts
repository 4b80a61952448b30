import { enableCompileCache } from "node:module";
import { usableMemory } from "../platform/runtime/memory.ts";
import {
  BindError,
  ConnectionFileError,
  readConnectionFile,
  type ConnectionInfo,
} from "./messaging/connection.ts";
import { log } from "./host/log.ts";
import { kernelIdVariable } from "./worker/protocol.ts";
import { environmentOfOwnNode } from "../platform/runtime/node.ts";

/**
 * The entry point of the kernel's process: `node main.js CONNECTION_FILE`, as in the argv of its kernelspec.
 */

const exitCodes = { ok: 0, cannotListen: 1, usage: 2 } as const;

/** This environment variable sets the memory limit of cells, in megabytes. */
const memoryVariable = "PAXOSLAB_KERNEL_MEMORY_MB";

function memoryLimitMb(): number {
  const configured = Number(process.env[memoryVariable]);
  if (Number.isInteger(configured) && configured > 0) return configured;
  if (process.env[memoryVariable] !== undefined) {
    log(
      `${memoryVariable} must be a whole number of megabytes, not "${process.env[memoryVariable]}"; ignored.`,
    );
  }
  return Math.min(4_096, Math.round(usableMemory() / 2 ** 20 / 2));
}

/** Reads the connection file. `jupyter run` and `jupyter console` pass further arguments, which are ignored. */
async function connectionFromArguments(): Promise<ConnectionInfo> {
  const [path] = process.argv.slice(2);
  if (path !== undefined) return readConnectionFile(path);
  throw new ConnectionFileError("The kernel needs the path of a Jupyter connection file as its argument.");
}

async function main(): Promise<number> {
  // These streams close if the process that started the kernel exits.
  process.stdout.on("error", () => undefined);
  process.stderr.on("error", () => undefined);
  try {
    await serve(await connectionFromArguments());
    return exitCodes.ok;
  } catch (error) {
    if (!(error instanceof ConnectionFileError || error instanceof BindError)) throw error;
    process.stderr.write(`${error.message}\n`);
    return error instanceof BindError ? exitCodes.cannotListen : exitCodes.usage;
  }
}

/** A Jupyter server names its notebook in the environment, and the connection file after the kernel's id. */
function idOnServer(): string {
  const [, id = ""] = /kernel-([\da-f-]{36})\.json$/.exec(process.argv[2] ?? "") ?? [];
  return process.env["JPY_SESSION_NAME"] === undefined ? "" : id;
}

async function serve(connection: ConnectionInfo): Promise<void> {
  const folder = process.cwd();
  enableCompileCache();
  Object.assign(process.env, environmentOfOwnNode(), { [kernelIdVariable]: idOnServer() });
  const { CellSupervisor } = await import("./host/cell-supervisor.ts");
  const cells = new CellSupervisor({ folder, memoryLimitMb: memoryLimitMb() });
  // Load the server and the compiler while the cell process is starting.
  const { KernelServer } = await import("./host/server.ts");
  const kernel = new KernelServer(connection, cells, folder);
  process.on("SIGINT", () => kernel.executor.interrupt());
  process.on("SIGTERM", () => kernel.stop());
  process.on("SIGHUP", () => kernel.stop());
  onParentExit(() => kernel.stop());
  await kernel.serve();
}

/** How often to check that the parent process is running, in milliseconds. */
const checkIntervalMs = 1_000;

/**
 * Calls `callback` when the process that started the kernel exits, since nothing else would shut the kernel down. The
 * parent is only watched if it sets JPY_PARENT_PID, so that a kernel started from a terminal can outlive it.
 */
function onParentExit(callback: () => void): void {
  const parentPid = Number(process.env["JPY_PARENT_PID"] ?? 0);
  if (!Number.isInteger(parentPid) || parentPid <= 1) return;
  const parentAtStart = process.ppid;
  const timer = setInterval(() => {
    if (isParent(parentAtStart) && (process.platform === "win32" || isRunning(parentPid))) return;
    clearInterval(timer);
    callback();
  }, checkIntervalMs);
  timer.unref();
}

/**
 * Whether the process with this id is still our parent. Windows does not update an orphan's parent id, so there we check
 * that the process is running. JPY_PARENT_PID cannot be used for that, because on Windows it is a handle, not a process
 * id.
 */
function isParent(pid: number): boolean {
  return process.platform === "win32" ? isRunning(pid) : process.ppid === pid;
}

function isRunning(pid: number): boolean {
  try {
    process.kill(pid, 0);
    return true;
  } catch (error) {
    // The process exists but belongs to another user.
    return (error as NodeJS.ErrnoException).code === "EPERM";
  }
}

process.exit(await main());
