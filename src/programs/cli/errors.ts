import { CommanderError } from "commander";
import { LimitError } from "../../notebook/files/index.ts";
import { incompleteInstallation, unavailableExitCode } from "../../notebook/runtime/index.ts";
import { exitCode } from "./exit-codes.ts";

/** An error for the user, in one sentence. Commands convert the typed errors of other modules to it. */
export class CliError extends Error {
  override readonly name = "CliError";
  readonly exitCode: number;

  constructor(sentence: string, code: number, options?: ErrorOptions) {
    super(sentence, options);
    this.exitCode = code;
  }
}

/** The command line asks for something that the command does not do. */
export const badUsage = (sentence: string): CliError => new CliError(sentence, exitCode.badUsage);

/** For commands that leave the work to another process, which would fail with a stack trace of its own. */
export function requireCompleteInstallation(): void {
  const problem = incompleteInstallation();
  if (problem !== undefined) throw new CliError(problem, unavailableExitCode);
}

/** Most commands exit with this code for a file that they cannot read. The others convert the error themselves. */
const fileBeyondLimit = 3;

/**
 * Reports an error on standard error and returns the exit code. An unexpected error is a bug, unless the installation is
 * incomplete.
 */
export function report(error: unknown): number {
  if (error instanceof CliError) {
    process.stderr.write(`paxoslab: ${error.message}\n`);
    return error.exitCode;
  }
  if (error instanceof LimitError) return report(new CliError(error.message, fileBeyondLimit));
  if (error instanceof CommanderError) {
    // Commander has already written its sentence, the help or the version.
    return error.exitCode === 0 ? exitCode.ok : exitCode.badUsage;
  }
  const problem = incompleteInstallation();
  if (problem !== undefined) return report(new CliError(problem, unavailableExitCode));
  const stack = error instanceof Error ? (error.stack ?? error.message) : String(error);
  process.stderr.write(
    `paxoslab: this is a bug of paxoslab, please report it with the lines below.\n${stack}\n`,
  );
  return exitCode.bug;
}

/** Why a file cannot be read or written, as the end of a sentence. */
export function fileTrouble(error: unknown): string {
  if (error instanceof LimitError) return error.reason;
  const { code, message, syscall } = error as NodeJS.ErrnoException;
  // `/proc` and its like, and on Windows a disk that is not there.
  if (code === "ENOENT" && syscall === "mkdir") return "no folder can be made there";
  const words = code !== undefined && Object.hasOwn(reasonsByCode, code) ? reasonsByCode[code] : undefined;
  return words ?? message;
}

export const cannotBeRead = (path: string, error: unknown, exitCode: number): CliError =>
  new CliError(`${path} cannot be read: ${fileTrouble(error)}.`, exitCode, { cause: error });

export const cannotBeWritten = (path: string, error: unknown, exitCode: number): CliError =>
  new CliError(`${path} cannot be written: ${fileTrouble(error)}.`, exitCode, { cause: error });

const reasonsByCode: Readonly<Record<string, string>> = {
  ENOENT: "there is no such file or folder",
  EISDIR: "it is a folder",
  ENOTDIR: "a part of its path is a file and no folder",
  EEXIST: "a file is in its place",
  EACCES: "you may not do that there (EACCES)",
  EPERM: "you may not do that there (EPERM)",
  EROFS: "that disk is read-only",
  ENOSPC: "the disk is full",
  EDQUOT: "your share of the disk is full",
  EFBIG: "files may not become so large here",
};
