// `check` starts the judge's process before it loads anything else, so this module imports almost nothing.
import { fork, type ChildProcess } from "node:child_process";
import { getCompileCacheDir } from "node:module";
import { dirname } from "node:path";
import { fileURLToPath } from "node:url";

/** The heap limit: ten times what a check needs, yet small enough to stop a runaway solution before the machine slows down. */
const heapMegabytes = 1024;

/** Starts a process that judges one solution. It exits by itself if this process ends before it has sent one. */
export function forkChecker(): ChildProcess {
  const entry = fileURLToPath(
    new URL(import.meta.url.endsWith(".ts") ? "checker.ts" : "checker.js", import.meta.url),
  );
  const cache = getCompileCacheDir();
  const child = fork(entry, [], {
    env: { ...process.env, ...(cache !== undefined && { NODE_COMPILE_CACHE: dirname(cache) }) },
    execArgv: [`--max-old-space-size=${heapMegabytes}`, "--disable-warning=ExperimentalWarning"],
    // JSON would drop the undefined fields of a trace.
    serialization: "advanced",
    stdio: ["ignore", "pipe", "pipe", "ipc", "pipe"],
  });
  // A check does not use a process that has failed while it waited. It starts another, and reports that one's error.
  return child.on("error", () => undefined);
}
