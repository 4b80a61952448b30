import { existsSync } from "node:fs";
import { delimiter, dirname, join } from "node:path";

/** The command that runs npm without a shell. On Windows `npm` is a batch file, so this Node runs npm's script instead. */
export function npmCommand(): readonly [program: string, ...args: string[]] {
  if (process.platform !== "win32") return ["npm"];
  const folders = [...(process.env["PATH"] ?? "").split(delimiter), dirname(process.execPath)];
  const script = folders
    .map((folder) => join(folder, "node_modules", "npm", "bin", "npm-cli.js"))
    .find((path) => existsSync(path));
  return script === undefined ? ["npm.exe"] : [process.execPath, script];
}

export interface NpmFailure {
  readonly code: string;
  readonly summary: string;
}

/**
 * Reads the error that npm prints with `--json`.
 *
 * @param output npm's standard output.
 * @param otherwise the summary if npm has printed no such error.
 */
export function parseFailure(output: string, otherwise: string): NpmFailure {
  try {
    const { code = "", summary = "" } = (
      JSON.parse(output) as { error: { code?: string | number; summary?: string } }
    ).error;
    return { code: String(code), summary };
  } catch {
    return { code: "", summary: otherwise };
  }
}
