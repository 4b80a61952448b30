import { spawn, type ChildProcess } from "node:child_process";
import { randomUUID } from "node:crypto";
import { once } from "node:events";
import { setTimeout as sleep } from "node:timers/promises";
import type { ConnectionInfo } from "../messaging/connection.ts";
import { newMessage, type Channel } from "../messaging/message.ts";
import { signalGroup } from "../process-group.ts";
import {
  Channels,
  type MessageListener,
  newConnection,
  removeConnectionFile,
  writeConnectionFile,
} from "./channels.ts";
import { KernelStartError, type ExitReason } from "./errors.ts";
import { expandVariables, type KernelSpec } from "./spec.ts";

export interface StartOptions {
  /** The kernel's working directory, against which notebooks resolve imports. */
  readonly cwd: string;
  /** Extra environment variables, which override those of this process and of the kernelspec. */
  readonly env?: Readonly<Record<string, string>>;
  /** How long to wait for the kernel's first reply, in milliseconds. Default: 60 s. */
  readonly startTimeout?: number;
}

/** One kernel process with its sockets. A restart creates a new instance. */
export class RunningKernel {
  readonly session = randomUUID();
  readonly channels: Channels;
  /** Resolves when the process has exited and its last messages have been received. Rejects if it cannot start. */
  readonly whenEnded: Promise<ExitReason>;
  readonly #child: ChildProcess;
  readonly #exited: Promise<unknown>;
  /** The channels on which a message has arrived. */
  readonly #activeChannels = new Set<Channel>();
  readonly #ready = Promise.withResolvers<void>();
  #output = "";
  /** Set when this client stops the process, to distinguish that from a crash. */
  #intent: "shut-down" | "restarted" | undefined;

  /** @param listener receives the messages that arrive after the kernel is ready. */
  constructor(
    child: ChildProcess,
    connection: ConnectionInfo,
    connectionFile: string,
    listener: MessageListener,
  ) {
    this.#child = child;
    this.#exited = once(child, "exit");
    for (const stream of [child.stdout, child.stderr]) {
      stream
        ?.setEncoding("utf8")
        .on("data", (text: string) => (this.#output = (this.#output + text).slice(-maxOutputLength)));
    }
    this.channels = new Channels(connection, this.session, (channel, message) => {
      if (this.#isReady) listener(channel, message);
      this.#activeChannels.add(channel);
      if (this.#isReady) this.#ready.resolve();
    });
    this.whenEnded = this.#waitForExit(connectionFile);
    this.whenEnded.catch(() => undefined);
  }

  get isRunning(): boolean {
    const { pid, exitCode, signalCode } = this.#child;
    return pid !== undefined && exitCode === null && signalCode === null;
  }

  get pid(): number | undefined {
    return this.#child.pid;
  }

  /** The last lines of the process's stdout and stderr. */
  get lastOutput(): string {
    return this.#output.trim().split("\n").slice(-20).join("\n");
  }

  get #isReady(): boolean {
    return this.#activeChannels.has("shell") && this.#activeChannels.has("iopub");
  }

  /** Sends a signal to the process and its child processes. */
  signal(signal: NodeJS.Signals): void {
    signalGroup(this.#child, signal);
  }

  /**
   * Repeats kernel_info_request until a message also arrives on IOPub, since anything published before the subscription
   * takes effect is lost. The socket queues the first request until the kernel has started.
   */
  async waitUntilReady(timeoutMs: number): Promise<void> {
    const deadline = Date.now() + timeoutMs;
    for (let polls = 0; !this.#isReady; polls += 1) {
      if (this.#activeChannels.has("shell") || polls % pollsPerRequest === 0)
        this.channels.send("shell", newMessage("kernel_info_request", this.session, {}));
      await Promise.race([sleep(pollMs), this.#ready.promise, this.#exited]);
      if (this.#isReady) return;
      const { exitCode, signalCode } = this.#child;
      if (!this.isRunning) throw new Error(`it exited with ${signalCode ?? `code ${exitCode}`}`);
      if (requestTooEarly.test(this.lastOutput)) throw new Error("it stopped reading its sockets");
      if (Date.now() > deadline) throw new Error(`it did not respond within ${timeoutMs / 1_000} s`);
    }
  }

  /** Sends a shutdown_request, escalating to SIGTERM and SIGKILL, and resolves when the process has exited. */
  async end(intent: "shut-down" | "restarted"): Promise<void> {
    if (this.isRunning) {
      this.#intent ??= intent;
      this.channels.send(
        "control",
        newMessage("shutdown_request", this.session, { restart: intent === "restarted" }),
      );
      const timers = [
        setTimeout(() => this.signal("SIGTERM"), shutdownGraceMs),
        setTimeout(() => this.signal("SIGKILL"), shutdownGraceMs + 1_000),
      ];
      await this.#exited.finally(() => timers.forEach(clearTimeout));
    }
    await this.whenEnded;
  }

  async #waitForExit(connectionFile: string): Promise<ExitReason> {
    runningKernels.add(this);
    try {
      await this.#exited.finally(() => runningKernels.delete(this));
      // Kill any child processes that the kernel left behind.
      this.signal("SIGKILL");
      await sleep(drainMs);
    } finally {
      this.channels.close();
      removeConnectionFile(connectionFile);
    }
    const { exitCode: code, signalCode: signal } = this.#child;
    return this.#intent
      ? { kind: this.#intent }
      : { kind: "died", code, signal, lastOutput: this.lastOutput };
  }
}

/** The kernels to kill when this process exits, so that none outlives it. */
const runningKernels = new Set<RunningKernel>();
process.on("exit", () => runningKernels.forEach((kernel) => kernel.signal("SIGKILL")));

/** How much output is kept for error messages, in characters. */
const maxOutputLength = 4_000;

const pollMs = 10;

/** The number of polls between two requests while the kernel has not answered any. */
const pollsPerRequest = 20;

/** How long a kernel may take to shut down before it gets a signal, in milliseconds. */
const shutdownGraceMs = 2_000;

/** How long to wait for the last messages after the process has exited, in milliseconds. */
const drainMs = 50;

/**
 * Starts the process and waits until it answers on shell and publishes on iopub.
 *
 * @throws KernelStartError
 */
export async function launch(
  spec: KernelSpec,
  options: StartOptions,
  listener: MessageListener,
): Promise<RunningKernel> {
  for (let attempt = 1; ; attempt += 1) {
    try {
      return await launchOnce(spec, options, listener);
    } catch (error) {
      const isRetryable =
        error instanceof KernelStartError &&
        [portTaken, requestTooEarly].some((output) => output.test(error.lastOutput));
      if (!isRetryable || attempt === 3) throw error;
    }
  }
}

/** What a kernel prints when another program has taken a port before the kernel could bind it. */
const portTaken = /address already in use/i;

/**
 * What a kernel built on Node's zeromq prints if a request arrives while it is binding its sockets. tslab then stops
 * reading and never replies. A client cannot tell when all sockets are bound, so it can only retry.
 */
const requestTooEarly = /socket is blocked by a bind/i;

async function launchOnce(
  spec: KernelSpec,
  options: StartOptions,
  listener: MessageListener,
): Promise<RunningKernel> {
  const connection = await newConnection();
  const connectionFile = await writeConnectionFile(connection, spec.name);
  const kernel = new RunningKernel(
    spawnKernel(spec, options, connectionFile),
    connection,
    connectionFile,
    listener,
  );
  try {
    await kernel.waitUntilReady(options.startTimeout ?? 60_000);
    return kernel;
  } catch (cause) {
    kernel.signal("SIGKILL");
    await kernel.whenEnded.catch(() => undefined);
    throw new KernelStartError(spec.name, describeStartFailure(cause as Error), kernel.lastOutput, { cause });
  }
}

/** Explains a failed start. On Windows, Node cannot spawn the batch files that npm and pip often install. */
export function describeStartFailure(
  { message, syscall }: NodeJS.ErrnoException,
  platform: NodeJS.Platform = process.platform,
): string {
  return platform === "win32" && syscall?.startsWith("spawn") === true
    ? `${message}; argv in its kernel.json must begin with a program, such as node.exe, and not with a batch file`
    : message;
}

/**
 * Spawns the kernel in its own process group, so that Ctrl-C does not reach it and its children can be killed with it.
 */
function spawnKernel(spec: KernelSpec, options: StartOptions, connectionFile: string): ChildProcess {
  const fill = (word: string): string =>
    word.replaceAll("{connection_file}", connectionFile).replaceAll("{resource_dir}", spec.resourceDir ?? "");
  // Read process.env itself, which is case-insensitive on Windows, whereas a copy is not.
  const lookUp = (name: string): string | undefined => options.env?.[name] ?? process.env[name];
  // JPY_PARENT_PID lets the kernel exit when this process is gone.
  const env = {
    ...process.env,
    ...expandVariables(spec.env, lookUp),
    ...options.env,
    JPY_PARENT_PID: String(process.pid),
  };
  const [file = "", ...args] = spec.argv.map(fill);
  return spawn(file, args, {
    cwd: options.cwd,
    env,
    detached: true,
    stdio: ["ignore", "pipe", "pipe"],
    windowsHide: true,
  });
}
