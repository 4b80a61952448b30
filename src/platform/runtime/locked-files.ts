/** On Windows, a virus scanner or an indexer locks a new file while it reads it. */
import { rmSync } from "node:fs";

/** Repeats a file operation that fails, for up to five seconds, and then throws its last error. */
export function withRetries(operation: (isRetry: boolean) => void): void {
  for (let attempt = 1; ; attempt++) {
    try {
      return operation(attempt > 1);
    } catch (error) {
      if (attempt === 10) throw error;
      Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, 100 * attempt);
    }
  }
}

/**
 * Removes a temporary file or folder. A failure is only a warning, because an exception would replace the result of the
 * work that has just ended.
 */
export function removeTemporary(path: string): void {
  try {
    // The option `maxRetries` does not wait for a locked file on Windows (nodejs/node#64016).
    withRetries(() => rmSync(path, { recursive: true, force: true }));
  } catch (error) {
    const { code, message } = error as NodeJS.ErrnoException;
    process.stderr.write(
      `paxoslab: ${path} is no longer needed, but cannot be removed (${code || message}).\n`,
    );
  }
}
