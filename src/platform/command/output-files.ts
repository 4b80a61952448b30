import { constants } from "node:fs";
import { access, open, stat } from "node:fs/promises";
import { dirname } from "node:path";
import { writeAtomically, inUseReason, retryWhileLocked } from "../files/index.ts";
import { badUsage, CliError, cannotBeWritten } from "./errors.ts";

/** Writes the output files that the user has named. Every error is a CliError with the exit code `code`. */

/**
 * Writes a file and reports that on standard error.
 * @param write replaces the default atomic write, which does not work for a path such as `/dev/stdout`.
 */
export async function writeOutputFile(
  file: string,
  text: string,
  code: number,
  write: (file: string, text: string) => Promise<void> = writeAtomically,
): Promise<void> {
  try {
    await write(file, text);
  } catch (error) {
    throw cannotBeWritten(file, error, code);
  }
  process.stderr.write(`Wrote ${file}\n`);
}

/** Checks that the output files are writable before a command starts its work, so that the result is not lost at the end. */
export async function requireWritable(files: readonly (string | undefined)[], code: number): Promise<void> {
  for (const file of files) {
    const reason = file === undefined ? null : await whyUnwritable(file);
    if (reason !== null) throw new CliError(`${file} cannot be written: ${reason}.`, code);
  }
}

/** Requires the extension of an HTML page. @param flag the option that named the file. */
export function requireHtmlExtension(flag: string, file: string | undefined): void {
  if (file !== undefined && !/\.html?$/i.test(file))
    throw badUsage(`${flag} writes an HTML page, so the file name must end in .html; got ${file}.`);
}

/** Why a file cannot be written, or null. */
async function whyUnwritable(file: string): Promise<string | null> {
  const folder = dirname(file);
  try {
    await access(folder, constants.W_OK);
  } catch {
    return `the folder ${folder} does not exist or is not writable`;
  }
  const existing = await stat(file).catch(() => null);
  if (existing?.isDirectory() === true) return "it is a folder";
  return existing?.isFile() === true && (await isInUse(file)) ? inUseReason : null;
}

/** Whether another program keeps writers out, as Excel does on Windows. Any other obstacle shows when the file is written. */
async function isInUse(file: string): Promise<boolean> {
  return retryWhileLocked(async () => (await open(file, "r+")).close()).then(
    () => false,
    (error: NodeJS.ErrnoException) => error.code === "EBUSY",
  );
}
