import { spawn, type ChildProcess } from "node:child_process";
import { once } from "node:events";
import type { LanguageOptions } from "../language/compile.ts";
import { signalGroup } from "../process-group.ts";
import {
  toTypeError,
  formatWarnings,
  type CellDiagnostic,
  formatHint,
  adviceFor,
} from "../service/diagnostics.ts";
import { readMagics } from "../service/magics.ts";
import type { CellText } from "../service/notebook.ts";
import { LanguageService, type CheckedCell } from "../service/service.ts";
import { initialTypesMode, type TypesMode } from "../service/types-mode.ts";
import { interrupted, type CellError, plainError, type StreamName } from "../worker/protocol.ts";
import { log } from "./log.ts";

interface ProvisionOptions extends ShellCommandOptions {
  /** Clears the cell's output. */
  readonly clear: () => void;
}

/** How long imports may take to fetch before the user sees a notice, in milliseconds. */
const noticeDelayMs = 1_000;

/** The result of the type check before a cell runs: an error that prevents it from running, or a warning for stderr. */
interface TypeCheckVerdict {
  readonly error?: CellError;
  readonly warning?: string;
}

/** A cell that is ready to run, subject to its type check. */
export interface PreparedCell {
  /** The source with magics blanked out and shell commands replaced by calls. Positions are unchanged. */
  readonly source: string;
  /** Whether to print how long the cell took. */
  readonly isTimed: boolean;
  /** The project's compiler options for this cell. */
  readonly language: LanguageOptions;
  /** The text that a query magic, such as `%types` without an argument, prints to stdout. Empty if the cell has no such magic. */
  readonly answer: string;
  /** Resolves with the result of the type check. Call it promptly if the cell is going to run. */
  readonly admission: () => Promise<TypeCheckVerdict>;
  /**
   * Set in "hint" mode, where the cell does not wait for its type check. Call it after the cell has finished; it
   * resolves with a line for stderr, or undefined if there is nothing to report.
   */
  readonly hint?: (hasFailed: boolean) => Promise<string | undefined>;
}

/**
 * Prepares cells to run: executes their magics, fetches their imports, and applies the `%types` mode to type errors.
 */
export class CellTypes {
  readonly service: LanguageService;
  #mode: TypesMode;
  /** The last problem with the project's settings that was reported, so that it is not repeated. */
  #reportedProblem: string | undefined;

  /** @param notifyUser receives a message for the user if the type checker exits unexpectedly. */
  constructor(folder: string, notifyUser: (message: string) => void) {
    this.service = new LanguageService(folder, log, notifyUser);
    this.#mode = initialTypesMode(process.env, log);
  }

  /**
   * Starts the type checker, unless type checks are off.
   *
   * @param isIdle true if the request was only a kernel_info_request. In "hint" mode the checker is then left for
   * later, because cells do not wait for it and start faster without it.
   */
  warmUp(isIdle: boolean): void {
    if (this.#mode !== "off" && !(isIdle && this.#mode === "hint")) this.service.warmUp();
  }

  /**
   * Parses a cell's magics and starts its type check.
   *
   * @param isSilent skips the check, since frontends send silent requests for their own purposes.
   * @throws MagicError
   */
  prepare(cell: CellText, isSilent: boolean): PreparedCell {
    const { types, isTimed, code, runnable } = readMagics(cell.source, this.#isKnown);
    if (types?.mode) this.#mode = types.mode;
    const checked = { ...cell, source: code };
    const { project } = this.service;
    const language = project.refreshFor(code, (name) => this.service.sourceOf(name));
    const answer = types && !types.mode ? `%types ${this.#mode}\n` : "";
    const prepared = { source: runnable, language, isTimed, answer };
    if (isSilent || this.#mode === "off") {
      const admission = async (): Promise<TypeCheckVerdict> => {
        this.service.keepUnchecked(checked);
        return {};
      };
      return { ...prepared, admission };
    }
    const warning = this.#newProblem();
    if (this.#mode === "hint") {
      return {
        ...prepared,
        admission: async () => ({ warning }),
        hint: async (hasFailed) => this.#hint(checked, hasFailed),
      };
    }
    const checking = this.service.check(checked);
    // If the cell has syntax errors, the caller never awaits the check, so prevent an unhandled rejection.
    checking.catch(() => undefined);
    return { ...prepared, admission: async () => this.#admit(await checking, cell, warning) };
  }

  async #hint(cell: CellText, hasFailed: boolean): Promise<string | undefined> {
    const { diagnostics, outage } = await this.service.checkAfterwards(cell);
    return outage ?? formatHint(diagnostics, hasFailed);
  }

  /** The type errors in a cell that is being edited, or undefined if the type checker is unavailable. */
  async errorsIn(source: string): Promise<readonly CellDiagnostic[] | undefined> {
    if (this.#mode === "off") return [];
    const { code, types } = readMagics(source, this.#isKnown);
    if (types?.mode === "off") return [];
    const diagnostics = await this.service.checkDraft(code);
    const errors = diagnostics?.filter(({ isWarning }) => !isWarning);
    const isHint = (types?.mode ?? this.#mode) === "hint";
    return isHint ? errors?.map((error) => ({ ...error, message: adviceFor(error) })) : errors;
  }

  /** A warning about an unsupported project setting. It is empty if there is none, or if it was already reported. */
  #newProblem(): string {
    const problem = this.service.project.settings?.problem;
    const isNew = problem !== undefined && problem !== this.#reportedProblem;
    this.#reportedProblem = problem;
    return isNew ? `${problem}\n` : "";
  }

  /**
   * Runs the shell commands at the top of a cell, which may install packages, and then fetches its remote imports.
   *
   * @returns an error if the cell must not run.
   * @throws MagicError, RemoteError
   */
  async provision(source: string, options: ProvisionOptions): Promise<CellError | undefined> {
    const { signal, print, clear } = options;
    const { commands, code } = readMagics(source, this.#isKnown);
    for (const { command, mayFail } of commands) {
      const error = await runShellCommand(command, options);
      if (error && (!mayFail || error === interrupted)) return error;
      if (error) print("stderr", `${error.evalue}\n`);
    }
    let isShown = false;
    let timer: NodeJS.Timeout | undefined;
    const onStart = (specifiers: readonly string[]): void => {
      // Show no notice after shell commands, because clearing it afterwards would also erase their output.
      if (commands.length > 0) return;
      clearTimeout(timer);
      timer = setTimeout(() => {
        print("stdout", `Fetching ${specifiers.join(", ")} …\n`);
        isShown = true;
      }, noticeDelayMs);
    };
    try {
      await this.service.project.remote.prepareCell(code, { signal, onStart });
    } finally {
      clearTimeout(timer);
      if (isShown) clear();
    }
    return undefined;
  }

  /** Forgets all declarations. Call this when the cell process has restarted. */
  clear(): void {
    this.service.clear();
  }

  readonly #isKnown = (name: string): boolean => this.service.isDeclared(name);

  #admit({ diagnostics, outage, keep }: CheckedCell, cell: CellText, warning: string): TypeCheckVerdict {
    if (this.#mode === "error" && diagnostics.some(({ isWarning }) => !isWarning))
      return { error: toTypeError(diagnostics, cell) };
    keep();
    return { warning: warning + (outage ?? formatWarnings(diagnostics, cell)) };
  }
}

export interface ShellCommandOptions {
  /** Kills the command and its child processes. */
  readonly signal: AbortSignal;
  /** Receives the output while the command runs. */
  readonly print: (stream: StreamName, text: string) => void;
}

/** How long a command has between SIGTERM and SIGKILL, in milliseconds. */
const graceMs = 1_000;

/** Runs a shell command in the kernel's folder. Resolves with an error if it fails. */
export async function runShellCommand(
  command: string,
  { signal, print }: ShellCommandOptions,
): Promise<CellError | undefined> {
  if (signal.aborted) return interrupted;
  const isWindows = process.platform === "win32";
  // `detached` creates a process group, which can be killed as a whole.
  const child = spawn(command, {
    shell: true,
    detached: !isWindows,
    stdio: ["ignore", "pipe", "pipe"],
    windowsHide: true,
  });
  child.stdout.setEncoding("utf8").on("data", (text: string) => print("stdout", text));
  child.stderr.setEncoding("utf8").on("data", (text: string) => print("stderr", text));
  const stop = (): void => {
    killTree(child, "SIGTERM");
    setTimeout(() => killTree(child, "SIGKILL"), graceMs).unref();
  };
  signal.addEventListener("abort", stop, { once: true });
  try {
    const [code] = (await once(child, "close")) as [number | null];
    if (signal.aborted) return interrupted;
    return code === 0 ? undefined : plainError("CommandError", `"${command}" failed with exit code ${code}.`);
  } catch (error) {
    return plainError("CommandError", `"${command}" cannot be run: ${(error as Error).message}`);
  } finally {
    signal.removeEventListener("abort", stop);
  }
}

function killTree(child: ChildProcess, signal: NodeJS.Signals): void {
  if (child.pid === undefined || child.exitCode !== null) return;
  if (process.platform !== "win32") return signalGroup(child, signal);
  const args = ["/pid", String(child.pid), "/t", "/f"];
  // If taskkill is not on the PATH, only the shell itself can be killed.
  spawn("taskkill", args, { stdio: "ignore", windowsHide: true }).on("error", () => child.kill());
}
