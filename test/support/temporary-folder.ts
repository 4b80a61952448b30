import { mkdtempSync, realpathSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import type { TestProject } from "vitest/node";

/**
 * Vitest runs this once before all tests. They, and the programs that they start, keep their temporary files in one
 * folder. It is removed when Vitest exits, so that failed and interrupted tests leave nothing behind either.
 *
 * Its name has characters that are special in shells, URLs and patterns, as the names of users' folders do. The campaigns get a
 * plain name, because they drive other people's tools.
 */
export default function setup({ vitest }: TestProject): void {
  const name = vitest.config.mode === "campaigns" ? "paxoslab-" : "Zoë's [a] (b)-";
  // Programs report real paths, but this one is a link on macOS, and may be a short name such as RUNNER~1 on Windows.
  const folder = mkdtempSync(join(realpathSync.native(tmpdir()), name));
  // Windows ignores the first.
  for (const variable of ["TMPDIR", "TEMP", "TMP"]) process.env[variable] = folder;
  process.on("exit", () => rmSync(folder, { recursive: true, force: true, maxRetries: 5 }));
  // By default, a signal ends a process without that event.
  for (const signal of ["SIGINT", "SIGTERM"] as const) process.on(signal, () => process.exit(130));
}
