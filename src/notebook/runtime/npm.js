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
