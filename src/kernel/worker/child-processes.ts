// Support for the child processes and worker threads that cells start.
import childProcess, { spawn, type ForkOptions } from "node:child_process";
import { once } from "node:events";
import { syncBuiltinESMExports } from "node:module";
import { extname } from "node:path";
import threads, { type WorkerOptions } from "node:worker_threads";
import { currentScope } from "./current-cell.ts";

/**
 * Runs a shell command from the middle of a cell, and prints its output there. As in IPython, a failed command prints a
 * message but does not fail the cell. The command stays in this process's group, so that it is killed along with it.
 */
export async function shell(command: string): Promise<void> {
  const child = spawn(command, { shell: true, stdio: ["ignore", "pipe", "pipe"], windowsHide: true });
  child.stdout.on("data", (text: Buffer) => process.stdout.write(text));
  child.stderr.on("data", (text: Buffer) => process.stderr.write(text));
  // Signal the whole group, since the command may have started other processes. This process ignores SIGINT.
  const interrupt = (): boolean =>
    process.platform === "win32" ? child.kill() : process.kill(-process.pid, "SIGINT");
  currentScope()?.signal.addEventListener("abort", interrupt, { once: true });
  const [code, signal] = (await once(child, "close")) as [number | null, NodeJS.Signals | null];
  if (code !== 0) process.stderr.write(`"${command}" failed with ${signal ?? `exit code ${code}`}.\n`);
}

/** Lets `new Worker()` and `fork()` run any TypeScript file that a cell can import. */
export function installTypeScriptEntries(): void {
  const preload = `--import=${new URL(`../script${extname(import.meta.url)}`, import.meta.url).href}`;
  const withPreload = <Options extends ForkOptions | WorkerOptions>(
    file: string | URL,
    options: Options,
  ): Options =>
    /^(?!.*[\\/]node_modules[\\/]).*\.[mc]?tsx?$/.test(String(file))
      ? { ...options, execArgv: [...(options.execArgv ?? []), preload] }
      : options;
  threads.Worker = new Proxy(threads.Worker, {
    construct: (Worker, [file, options = {}]: [string | URL, WorkerOptions?], newTarget) =>
      Reflect.construct(Worker, [file, withPreload(file, options)], newTarget) as object,
  });
  const { fork } = childProcess;
  childProcess.fork = (file: string | URL, second?: readonly string[] | ForkOptions, third?: ForkOptions) =>
    Array.isArray(second)
      ? fork(file, second, withPreload(file, third ?? {}))
      : fork(file, withPreload(file, (second as ForkOptions | undefined) ?? third ?? {}));
  syncBuiltinESMExports();
}
