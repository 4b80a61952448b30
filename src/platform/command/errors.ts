import { CommanderError } from "commander";
import { notFoundMessage, LimitError, AccessError, describeFileError, mayBeLocked } from "../files/index.ts";
import { incompleteInstallation, unavailableExitCode } from "../runtime/index.ts";
import { exitCode } from "./exit-codes.ts";

/**
 * An error that is shown to the user without a stack trace. Commands convert the typed errors of other modules to it.
 */
export class CliError extends Error {
  override readonly name = "CliError";
  readonly exitCode: number;

  constructor(message: string, code: number, options?: ErrorOptions) {
    super(message, options);
    this.exitCode = code;
  }
}

/** An error for invalid arguments or options. */
export const badUsage = (message: string): CliError => new CliError(message, exitCode.badUsage);

/** Fails early for commands that delegate to another process, which would otherwise die with a stack trace. */
export function requireCompleteInstallation(): void {
  const problem = incompleteInstallation();
  if (problem !== undefined) throw new CliError(problem, unavailableExitCode);
}

/**
 * The exit code that most commands use for an unreadable file. A command with a different code converts a LimitError to a
 * CliError itself.
 */
const unreadableFileExitCode = 3;

/**
 * Reports an error on standard error and returns the exit code. An unexpected error is a bug, unless the installation is
 * incomplete.
 */
export function report(error: unknown): number {
  if (error instanceof CliError) {
    process.stderr.write(`paxoslab: ${error.message}\n`);
    return error.exitCode;
  }
  if (error instanceof LimitError || error instanceof AccessError)
    return report(new CliError(error.message, unreadableFileExitCode));
  if (isOutOfSpace(error))
    return report(cannotBeWritten(writtenPath(error) ?? "A file", error, unreadableFileExitCode));
  if (mayBeLocked(error) && writtenPath(error) !== undefined) {
    const message = `${writtenPath(error)} cannot be used: ${describeFileError(error)}.`;
    return report(new CliError(message, unreadableFileExitCode));
  }
  if (error instanceof CommanderError) {
    // Commander has already printed its error, the help or the version.
    return error.exitCode === 0 ? exitCode.ok : exitCode.badUsage;
  }
  const problem = incompleteInstallation();
  if (problem !== undefined) return report(new CliError(problem, unavailableExitCode));
  const stack = error instanceof Error ? (error.stack ?? error.message) : String(error);
  process.stderr.write(
    `paxoslab: internal error. This is a bug in paxoslab; please report it with the lines below.\n${stack}\n`,
  );
  return exitCode.bug;
}

/** Any write can fail in this way, so a command need not foresee it. */
const isOutOfSpace = (error: unknown): boolean =>
  error instanceof Error && ["ENOSPC", "EDQUOT"].includes((error as NodeJS.ErrnoException).code ?? "");

/** The target of a failed write or copy. The error of a write to an open file, as on a full disk, does not name it. */
export function writtenPath(error: unknown): string | undefined {
  const { dest, path } = error as NodeJS.ErrnoException & { readonly dest?: string };
  return dest ?? path;
}

export function cannotBeRead(path: string, error: unknown, exitCode: number): CliError {
  const isMissing = (error as NodeJS.ErrnoException).code === "ENOENT";
  const message = isMissing
    ? notFoundMessage("File", path)
    : `${path} cannot be read: ${describeFileError(error)}.`;
  return new CliError(message, exitCode, { cause: error });
}

export const cannotBeWritten = (path: string, error: unknown, exitCode: number): CliError =>
  new CliError(`${path} cannot be written: ${describeFileError(error)}.`, exitCode, { cause: error });

/** Prints a warning to standard error, because the report may be on standard output. */
export const warn = (message: string): void => void process.stderr.write(`paxoslab: ${message}\n`);
