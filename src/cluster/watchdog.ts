import { createInterface } from "node:readline";
import { removeTemporary } from "../platform/runtime/index.ts";

/**
 * The watchdog process, which kills a cluster's nodes when the parent process exits for any reason. It is needed because a paused
 * node cannot notice that its parent has gone.
 *
 * Each line on standard input reports a process that started (`+12`) or exited (`-12`). The argument is the folder to remove
 * afterwards.
 */
for (const signal of ["SIGINT", "SIGTERM", "SIGHUP"] as const) process.on(signal, () => {});

const folder = process.argv[2];
const running = new Set<number>();

const lines = createInterface({ input: process.stdin });
lines.on("line", (line) => {
  const id = Number(line.slice(1));
  if (line.startsWith("+")) running.add(id);
  else running.delete(id);
});
lines.on("close", () => {
  for (const id of running) {
    try {
      process.kill(id, "SIGKILL");
    } catch {
      // The process has already exited.
    }
  }
  if (folder !== undefined) removeTemporary(folder);
});
