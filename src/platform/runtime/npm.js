// @ts-check
import { existsSync } from "node:fs";
import { delimiter, dirname, join } from "node:path";

/**
 * The command that runs npm without a shell. On Windows `npm` is a batch file, so this Node runs npm's script instead.
 *
 * @returns {readonly [program: string, ...args: string[]]}
 */
export function npmCommand() {
  if (process.platform !== "win32") return ["npm"];
  const folders = [...(process.env["PATH"] ?? "").split(delimiter), dirname(process.execPath)];
  const script = folders
    .map((folder) => join(folder, "node_modules", "npm", "bin", "npm-cli.js"))
    .find((path) => existsSync(path));
  return script === undefined ? ["npm.exe"] : [process.execPath, script];
}

/** @typedef {{ readonly code: string, readonly summary: string }} NpmFailure */

/**
 * Reads the error that npm prints with `--json`.
 *
 * @param {string} output npm's standard output.
 * @param {string} otherwise the summary if npm has printed no such error.
 * @returns {NpmFailure}
 */
export function parseFailure(output, otherwise) {
  try {
    const { code = "", summary = "" } = JSON.parse(output).error;
    return { code: String(code), summary };
  } catch {
    return { code: "", summary: otherwise };
  }
}
