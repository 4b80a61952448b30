import type { ChildProcess } from "node:child_process";

/**
 * Sends a signal to a detached child process and everything that it has started, or on Windows only to the process
 * itself. Does nothing if they have already exited.
 */
export function signalGroup(child: ChildProcess, signal: NodeJS.Signals): void {
  if (child.pid === undefined) return;
  try {
    if (process.platform === "win32") child.kill(signal);
    else process.kill(-child.pid, signal);
  } catch (error) {
    // macOS answers EPERM if all members of the group have exited, but have not been reaped yet.
    const { code } = error as NodeJS.ErrnoException;
    if (code !== "ESRCH" && code !== "EPERM") throw error;
  }
}

/** Kills this process and its children immediately. */
export function endProcess(): void {
  // Except on Windows, this process leads its own process group (see host/cell-supervisor.ts).
  process.kill(process.platform === "win32" ? process.pid : -process.pid, "SIGKILL");
}
