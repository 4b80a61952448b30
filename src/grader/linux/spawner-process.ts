import { spawn, type ChildProcess } from "node:child_process";
import { closeSync, constants, openSync, readFileSync } from "node:fs";
import { removeTemporary } from "../../platform/runtime/index.ts";
import { exitReasonOf, type ExitReason, childrenOf, processorTime } from "./child.ts";
import type { Command } from "./command.ts";

/**
 * The helper process that starts sandboxes. A fork copies the parent's page tables, which takes 40 ms for a judge with
 * hundreds of megabytes but only 2 ms for this small process.
 */

export type SpawnerRequest = { readonly id: number } & (
  | { readonly kind: "start"; readonly start: SandboxStart }
  | { readonly kind: "stop" | "dismiss" }
);

export type SpawnerReport = { readonly id: number } & (
  | { readonly kind: "started"; readonly process?: number }
  | { readonly kind: "ended"; readonly ending: ExitReason; readonly stderr: string }
);

const running = new Map<number, SandboxProcess>();
const report = (message: SpawnerReport): void => void process.send?.(message);

async function run(id: number, start: SandboxStart): Promise<void> {
  const sandbox = new SandboxProcess(start);
  running.set(id, sandbox);
  report({ id, kind: "started", ...(sandbox.id !== undefined && { process: sandbox.id }) });
  const ending = await sandbox.ended;
  running.delete(id);
  report({ id, kind: "ended", ending, stderr: sandbox.stderr });
}

process.on("message", (request: SpawnerRequest) => {
  switch (request.kind) {
    case "start":
      void run(request.id, request.start);
      return;
    case "stop":
      running.get(request.id)?.stop();
      return;
    case "dismiss":
      running.get(request.id)?.dismiss();
      return;
  }
});
// The judge handles Ctrl-C. When the judge disconnects, this process exits, and bubblewrap dies with it.
for (const signal of ["SIGINT", "SIGTERM", "SIGHUP"] as const) process.on(signal, () => undefined);
process.on("disconnect", () => {
  for (const sandbox of running.values()) sandbox.dismiss();
  // A judge that was killed cannot remove its folder of pipes.
  removeTemporary(process.argv[2]!);
  process.exit(0);
});

/**
 * Node's baseline memory in megabytes, and the share of the heap above which a timeout is attributed to lack of memory.
 */
const baselineMegabytes = 12;
const nearlyFull = 0.5;
/** The interval between two checks of the processor time, in milliseconds. */
const checkIntervalMs = 500;
/** The number of characters of standard error that are kept. */
const maxStderrLength = 2_000;

interface SandboxStart {
  readonly command: Command;
  /** The paths of the named pipes for its standard input and output. */
  readonly questions: string;
  readonly answers: string;
  /** The file with the filter for system calls, which becomes file descriptor 3. */
  readonly filter: string | null;
  /** In megabytes. */
  readonly heap: number;
  /** In seconds. */
  readonly processorTime: number;
}

/** A process that runs a submission. */
class SandboxProcess {
  readonly ended: Promise<ExitReason>;
  readonly #process: ChildProcess;
  readonly #heap: number;
  #cause: ExitReason | null = null;
  #stderr = "";
  /** The processor time at the last check, in seconds. */
  #used = 0;

  constructor({ command, questions, answers, filter, heap, processorTime: limit }: SandboxStart) {
    const [program, ...args] = command;
    const input = openSync(questions, constants.O_RDONLY);
    const output = openSync(answers, constants.O_WRONLY);
    const rules = filter === null ? null : openSync(filter, constants.O_RDONLY);
    this.#heap = heap;
    this.#process = spawn(program, args, {
      stdio: [input, output, "pipe", rules ?? "ignore"],
      env: { PATH: globalThis.process.env["PATH"] },
    });
    for (const descriptor of [input, output, rules]) if (descriptor !== null) closeSync(descriptor);

    // The kernel sends SIGKILL both for too much CPU time and for lack of memory, so poll the CPU time to tell them apart.
    const watch = setInterval(() => (this.#used = this.#seconds() ?? this.#used), checkIntervalMs).unref();
    const isSpent = (): boolean => this.#used > limit - (1.5 * checkIntervalMs) / 1_000;
    const ended = Promise.withResolvers<ExitReason>();
    this.ended = ended.promise;
    this.#process.on("exit", (code, signal) => {
      clearInterval(watch);
      const ending = this.#cause ?? exitReasonOf(code, signal);
      const isKilled = ending.kind === "too much memory" && this.#cause === null;
      ended.resolve(isKilled && isSpent() ? { kind: "no processor time", detail: limit } : ending);
      this.#process.stderr?.destroy();
    });
    this.#process.on("error", (error) => {
      clearInterval(watch);
      this.#stderr ||= error.message;
      ended.resolve(this.#cause ?? { kind: "exit", detail: 127 });
    });
    this.#process.stderr?.setEncoding("utf8").on("data", (text: string) => {
      if (this.#stderr.length < maxStderrLength) this.#stderr += text.slice(0, maxStderrLength);
    });
  }

  /** Undefined if it did not start. */
  get id(): number | undefined {
    return this.#process.pid;
  }

  /** The beginning of its standard error. */
  get stderr(): string {
    return this.#stderr;
  }

  /** Kills it after a timeout. The cause is reported as lack of memory if its heap is nearly full. */
  stop(): void {
    const isFull = this.#megabytes() > baselineMegabytes + nearlyFull * this.#heap;
    this.#end({ kind: isFull ? "too much memory" : "too slow" });
  }

  /** Kills it if it is still running. */
  dismiss(): void {
    this.#end({ kind: "dismissed" });
  }

  #end(cause: ExitReason): void {
    this.#cause ??= cause;
    if (this.#process.exitCode !== null || this.#process.signalCode !== null) return;
    // During startup, bubblewrap's inner process does not yet die with the outer one, and would keep the pipe open. So pause
    // the outer process, which keeps it from starting a child, and kill its children before it. Killing the first process in
    // the namespace also kills any others in it.
    this.#process.kill("SIGSTOP");
    for (const inner of this.#children()) killIfRunning(inner);
    this.#process.kill("SIGKILL");
  }

  #children(): readonly number[] {
    return childrenOf(this.#process.pid);
  }

  /** Its processor time in seconds; null if it has ended. */
  #seconds(): number | null {
    const time = processorTime(this.#children()[0] ?? this.#process.pid ?? 0);
    return time === null ? null : time / 1_000;
  }

  #megabytes(): number {
    try {
      const status = readFileSync(`/proc/${this.#children()[0] ?? this.#process.pid}/status`, "utf8");
      return Number(/RssAnon:\s+(\d+)/.exec(status)?.[1] ?? 0) / 1_024;
    } catch {
      // The process has ended meanwhile, or the kernel does not report its memory; then it counts as too slow.
      return 0;
    }
  }
}

function killIfRunning(pid: number): void {
  try {
    process.kill(pid, "SIGKILL");
  } catch (error) {
    // The process has ended already.
    if ((error as NodeJS.ErrnoException).code !== "ESRCH") throw error;
  }
}
