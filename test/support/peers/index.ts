import { execFileSync } from "node:child_process";
import {
  copyFileSync,
  existsSync,
  mkdirSync,
  mkdtempSync,
  readFileSync,
  renameSync,
  rmSync,
  writeFileSync,
} from "node:fs";
import { createRequire } from "node:module";
import { dirname, join } from "node:path";

/** Outside of `test`, where tools would take the packages' own tests for ours. */
const folder = join(import.meta.dirname, "../../../node_modules/.cache/peers");
const specs = join(folder, "node_modules", "jupyter");

/** Loads and resolves what only comparisons need. Call {@link installPeers} first. */
export const peers = createRequire(join(folder, "package.json"));

/**
 * Installs the other kernels, chart libraries and the driver of Firefox, unless these versions are there: most changes need none.
 * Returns the folder that makes Jupyter and `paxoslab run` find tslab, as `JUPYTER_PATH`.
 */
export function installPeers(): string {
  const lockIn = (place: string): string => readFileSync(join(place, "package-lock.json"), "utf8");
  const isInstalled = (): boolean => existsSync(specs) && lockIn(folder) === lockIn(import.meta.dirname);
  if (isInstalled()) return specs;
  rmSync(folder, { recursive: true, force: true });
  mkdirSync(dirname(folder), { recursive: true });
  // Several test files may get here at once, so each installs into a folder of its own, and the first to finish wins.
  const own = mkdtempSync(`${folder}-`);
  try {
    installInto(own);
    renameSync(own, folder);
  } catch (error) {
    if (!isInstalled()) throw error;
  } finally {
    rmSync(own, { recursive: true, force: true });
  }
  return specs;
}

function installInto(own: string): void {
  for (const file of ["package.json", "package-lock.json"])
    copyFileSync(join(import.meta.dirname, file), join(own, file));
  const npm = process.platform === "win32" ? "npm.cmd" : "npm";
  execFileSync(npm, ["ci", "--silent", "--no-audit", "--no-fund"], {
    cwd: own,
    stdio: ["ignore", "inherit", "inherit"],
    shell: process.platform === "win32",
  });
  const tslab = join(folder, "node_modules", "tslab", "bin", "tslab");
  const spec = {
    argv: [process.execPath, tslab, "kernel", "--config-path", "{connection_file}"],
    display_name: "TypeScript (tslab)",
    language: "typescript",
    interrupt_mode: "signal",
  };
  const kernel = join(own, "node_modules", "jupyter", "kernels", "tslab");
  mkdirSync(kernel, { recursive: true });
  writeFileSync(join(kernel, "kernel.json"), JSON.stringify(spec));
}

if (import.meta.main) process.stdout.write(`${installPeers()}\n`);
