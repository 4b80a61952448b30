import { spawn, type ChildProcess, type IOType } from "node:child_process";
import { once } from "node:events";
import { existsSync } from "node:fs";
import { extname } from "node:path";
import type { Duplex } from "node:stream";
import { setImmediate as nextTurn } from "node:timers/promises";
import { fileURLToPath } from "node:url";
import type { FromWatchdog, ToWatchdog } from "../watchdog/protocol.ts";
import { encodeFrame, readFrames, pipes, Incoming } from "../ipc.ts";
import { signalGroup } from "../process-group.ts";
import type {
  Cell,
  CellError,
  CellId,
  FromWorker,
  Outcome,
  StreamName,
  ToWorker,
} from "../worker/protocol.ts";
import { log } from "./log.ts";
import { explainExit, readNativeOutput, type ProcessExit, type ExitReport } from "./process-exit.ts";

export interface CellProcessOptions {
  /** Imports in cells are resolved against this folder. */
  readonly folder: string;
  /** The memory limit of the cells, in megabytes. */
  readonly memoryLimitMb: number;
}

/** The events from the cell process, other than the outcomes of cells. */
export type CellEvent =
  | Exclude<FromWorker | FromWatchdog, { readonly kind: "done" | "exit" | "process-end" }>
  /** Output that was written directly to file descriptor 1 or 2, by native code or a child process. */
  | { readonly kind: "native-output"; readonly stream: StreamName; readonly text: string }
  /**
   * The process has exited, along with everything that cells had started. `error` explains the exit, and is set only if
   * no cell was running. Otherwise the running cells fail with that error.
   */
  | { readonly kind: "lost"; readonly error?: CellError };

interface CellProcess {
  readonly child: ChildProcess;
  /** Resolves when the process has exited and all its output has been received. */
  readonly exited: Promise<void>;
}

/**
 * Runs cells in a child process, the *cell process*, and restarts it when it exits. That process has two threads: the
 * cell thread and the watchdog.
 */
export class CellSupervisor {
  readonly #options: CellProcessOptions;
  readonly #listeners: ((event: CellEvent) => void)[] = [];
  #process: CellProcess | undefined;
  /** The running cells by id, at most one per shell. */
  readonly #running = new Map<number, CellId & { readonly settle: (outcome: Outcome) => void }>();
  /** The id of the most recently submitted cell. */
  #latest = -1;
  #endReport: ExitReport = {};
  /** Whether any message has been sent to the current process. */
  #isUsed = false;
  #isStopped = false;

  constructor(options: CellProcessOptions) {
    this.#options = options;
    this.#process = this.#start();
  }

  /** Whether a cell is running in any shell. */
  get isRunning(): boolean {
    return this.#running.size > 0;
  }

  /** Adds a listener. Listeners are called in the order in which they were added. */
  listen(listener: (event: CellEvent) => void): void {
    this.#listeners.push(listener);
  }

  /**
   * Runs a cell, and resolves with its outcome even after an interrupt or a crash. Each shell may run one cell at a
   * time.
   *
   * @param ready the cell counts as running immediately, but only starts once this resolves.
   */
  async run(cell: Cell, ready?: Promise<void>): Promise<Outcome> {
    const { promise, resolve } = Promise.withResolvers<Outcome>();
    this.#running.set(cell.id, { id: cell.id, shell: cell.shell, settle: resolve });
    this.#latest = cell.id;
    await ready;
    this.send({ kind: "run", cell });
    return promise;
  }

  /** Asks the watchdog to interrupt the running cell of one shell, or of all shells. {@link run} then resolves. */
  interrupt(shell?: number): void {
    const cells = [...this.#running.values()].filter((cell) => shell === undefined || cell.shell === shell);
    if (shell === undefined || cells.length > 0)
      this.sendToWatchdog({ kind: "interrupt", cells, latest: this.#latest });
  }

  /** Sends a message to the cell thread, which reads it when it returns to its event loop. */
  send(message: ToWorker): void {
    this.#isUsed = true;
    pipeOf((this.#process ??= this.#start()).child, "toCells").write(encodeFrame(message));
  }

  /** Sends a message to the watchdog, which responds even while a cell is busy. */
  sendToWatchdog(message: ToWatchdog): void {
    pipeOf((this.#process ??= this.#start()).child, "watchdog").write(encodeFrame(message));
  }

  /** Kills the process and everything that cells started, and resolves when it has exited. */
  async stop(): Promise<void> {
    this.#isStopped = true;
    if (this.#process) signalGroup(this.#process.child, "SIGKILL");
    await this.#process?.exited;
  }

  #start(): CellProcess {
    const { folder, memoryLimitMb } = this.#options;
    this.#endReport = {};
    this.#isUsed = false;
    const child = spawn(process.execPath, [...flags(memoryLimitMb), entry], {
      cwd: folder,
      stdio: [...stdio()],
      // Use a separate process group, so that Ctrl-C reaches only the kernel and the cells' children can be killed too.
      detached: process.platform !== "win32",
      windowsHide: true,
    });
    // Ignore broken pipes: the cause is reported when the process exits.
    for (const pipe of child.stdio.slice(pipes.toCells)) pipe?.on("error", () => undefined);
    const onMessage = (message: FromWorker | FromWatchdog): void => this.#onMessage(message);
    const crashReport = readNativeOutput(child, (stream, text) =>
      this.#emit({ kind: "native-output", stream, text }),
    );
    const incoming = new Incoming<FromWorker>(pipeOf(child, "fromCells"), onMessage);
    const limit: ToWatchdog = { kind: "limit-memory", megabytes: memoryLimitMb };
    pipeOf(child, "watchdog").on("data", readFrames(onMessage)).write(encodeFrame(limit));
    const exited = waitForExit(child, incoming).then(
      (exit) => this.#onExit({ ...exit, crashReport: crashReport() }),
      (error: unknown) => {
        const startError = existsSync(folder)
          ? String(error)
          : `its working directory, ${folder}, no longer exists. Create it again.`;
        this.#isUsed = false;
        this.#onExit({ code: null, signal: null, crashReport: "", startError });
      },
    );
    return { child, exited };
  }

  #onMessage(message: FromWorker | FromWatchdog): void {
    if (message.kind === "done")
      void pipesDrained().then(() => this.#settle(message.cellId, message.outcome));
    else if (message.kind === "exit") this.#endReport = { ...this.#endReport, exitCode: message.code };
    else if (message.kind === "process-end") this.#endReport = { ...this.#endReport, reason: message.reason };
    else this.#emit(message);
  }

  #onExit(end: ProcessExit): void {
    if (this.#isStopped) return;
    if (end.crashReport !== "") log(end.crashReport);
    const error = explainExit(end, this.#endReport, this.#options.memoryLimitMb);
    // If the process crashed before it was used, the next one may crash too, so only restart it on demand.
    this.#process = this.#isUsed ? this.#start() : undefined;
    this.#emit({ kind: "lost", ...(this.#running.size === 0 && { error }) });
    for (const id of this.#running.keys()) this.#settle(id, { kind: "error", error });
  }

  #emit(event: CellEvent): void {
    for (const listener of this.#listeners) listener(event);
  }

  #settle(cellId: number, outcome: Outcome): void {
    this.#running.get(cellId)?.settle(outcome);
    this.#running.delete(cellId);
  }
}

function pipeOf(child: ChildProcess, name: keyof typeof pipes): Duplex {
  return (child.stdio as readonly unknown[])[pipes[name]] as Duplex;
}

/** Waits until the process has exited and its output is drained. Rejects if it could not be spawned. */
async function waitForExit(
  child: ChildProcess,
  incoming: Incoming<FromWorker>,
): Promise<Pick<ProcessExit, "code" | "signal">> {
  const exited = once(child, "exit").finally(() => incoming.finish());
  await Promise.all([exited, once(pipeOf(child, "fromCells"), "close")]);
  incoming.finish();
  signalGroup(child, "SIGKILL");
  await pipesDrained();
  return { code: child.exitCode, signal: child.signalCode };
}

/** Resolves once everything that the process wrote to any pipe before this call has been received. */
async function pipesDrained(): Promise<void> {
  // The current turn of the event loop may already have polled some of the pipes, so wait for a full turn.
  await nextTurn();
  await nextTurn();
}

const entry = fileURLToPath(new URL(`../worker/entry${extname(import.meta.url)}`, import.meta.url));

/**
 * The stdio configuration of the cell process. The watchdog's pipe is read and written at the same time, which on Windows
 * requires an "overlapped" pipe (nodejs/node#43936). The cell thread uses ordinary pipes because it writes synchronously,
 * which an overlapped pipe does not allow.
 */
export function stdio(): readonly IOType[] {
  const modes: IOType[] = ["ignore", "pipe", "pipe"];
  modes[pipes.toCells] = "pipe";
  modes[pipes.fromCells] = "pipe";
  modes[pipes.watchdog] = "overlapped";
  return modes;
}

function flags(memoryLimitMb: number): readonly string[] {
  return [
    // Loop unrolling makes V8 drop the termination check from some optimised loops, such as those that call `new
    // Array(1000)`. Neither an interrupt nor the heap limit could stop such a loop.
    "--no-turboshaft-loop-unrolling",
    // A terminated timer leaves an entry on Node's async hooks stack, which would otherwise abort the process.
    "--no-force-async-hooks-checks",
    // V8 aborts at its own heap limit, so set it above the limit that the watchdog enforces.
    `--max-old-space-size=${Math.round(memoryLimitMb * 1.5) + 512}`,
  ];
}
