import { vi } from "vitest";

/** The variables of this process when its first file of tests began. */
const shared = globalThis as { environment?: NodeJS.ProcessEnv };
const atFirst = (shared.environment ??= { ...process.env });

/**
 * Files of tests that share a process may change its environment for the programs that they start, and its globals and clock for
 * their own code. Vitest runs this file before each of them.
 */
for (const name of Object.keys(process.env)) if (!(name in atFirst)) delete process.env[name];
Object.assign(process.env, atFirst);
vi.unstubAllGlobals();
vi.useRealTimers();

// What the product prints during a test goes to vitest's console, which shows it only if the test fails.
for (const [stream, print] of [
  [process.stdout, "log"],
  [process.stderr, "error"],
] as const) {
  stream.write = (chunk: string | Uint8Array, ...rest: readonly unknown[]): boolean => {
    console[print](Buffer.from(chunk).toString().replace(/\n$/, ""));
    const done = rest.at(-1);
    if (typeof done === "function") process.nextTick(done);
    return true;
  };
}
