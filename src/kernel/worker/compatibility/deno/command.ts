import {
  spawn as start,
  spawnSync,
  type ChildProcess as NodeProcess,
  type SpawnOptions,
} from "node:child_process";
import { once } from "node:events";
import { constants } from "node:os";
import { Readable, Writable } from "node:stream";
import { buffer } from "node:stream/consumers";
import { fileURLToPath } from "node:url";
import { withDenoName } from "./wrappers.ts";

export interface CommandOptions {
  readonly args?: readonly string[];
  readonly cwd?: string | URL;
  readonly env?: Readonly<Record<string, string>>;
  /** Gives the program only the variables in `env`. */
  readonly clearEnv?: boolean;
  readonly stdin?: "piped" | "inherit" | "null";
  readonly stdout?: "piped" | "inherit" | "null";
  readonly stderr?: "piped" | "inherit" | "null";
  readonly signal?: AbortSignal;
}

export interface CommandStatus {
  readonly success: boolean;
  readonly code: number;
  readonly signal: NodeJS.Signals | null;
}

export interface CommandOutput extends CommandStatus {
  readonly stdout: Uint8Array;
  readonly stderr: Uint8Array;
}

/** `Deno.Command`: a subprocess to run. */
export class Command {
  readonly #program: string;
  readonly #options: CommandOptions;

  constructor(program: string | URL, options: CommandOptions = {}) {
    this.#program = program instanceof URL ? fileURLToPath(program) : program;
    this.#options = options;
  }

  /** Runs the program to completion and collects its output. */
  async output(): Promise<CommandOutput> {
    return this.#start("piped").output();
  }

  outputSync(): CommandOutput {
    const { args = [] } = this.#options;
    const { status, signal, stdout, stderr, error } = spawnSync(this.#program, args, this.#settings("piped"));
    if (error) throw withDenoName(error);
    return { ...toStatus(status, signal), stdout: toBytes(stdout), stderr: toBytes(stderr) };
  }

  /** Starts the program. Its output goes to the cell unless it is piped. */
  spawn(): ChildProcess {
    return this.#start("inherit");
  }

  #start(output: "piped" | "inherit"): ChildProcess {
    const { args = [], signal } = this.#options;
    const settings = { ...this.#settings(output), ...(signal && { signal }) };
    const child = start(this.#program, args, settings);
    if (child.pid !== undefined) return new ChildProcess(child);
    // Node reports the cause asynchronously, but a synchronous second attempt fails the same way and reports it now.
    child.on("error", () => undefined);
    throw withDenoName(
      spawnSync(this.#program, args, settings).error ?? new Error(`${this.#program} cannot be started.`),
    );
  }

  #settings(output: "piped" | "inherit"): Pick<SpawnOptions, "cwd" | "env" | "stdio"> {
    const { cwd, env, clearEnv = false, stdin = "null", stdout = output, stderr = output } = this.#options;
    return {
      cwd,
      env: clearEnv ? { ...env } : { ...process.env, ...env },
      stdio: [stdin, stdout, stderr].map((mode) => stdioModes[mode]),
    };
  }
}

type Arguments = [options?: CommandOptions] | [args: readonly string[], options?: CommandOptions];

function toCommand(program: string | URL, [first, options]: Arguments): Command {
  return new Command(
    program,
    Array.isArray(first) ? { ...options, args: first } : (first as CommandOptions | undefined),
  );
}

export const spawn = (program: string | URL, ...rest: Arguments): ChildProcess =>
  toCommand(program, rest).spawn();
export const spawnAndWait = async (program: string | URL, ...rest: Arguments): Promise<CommandOutput> =>
  toCommand(program, rest).output();
export const spawnAndWaitSync = (program: string | URL, ...rest: Arguments): CommandOutput =>
  toCommand(program, rest).outputSync();

const stdioModes = { piped: "pipe", inherit: "inherit", null: "ignore" } as const;

export class ChildProcess {
  readonly pid: number;
  readonly status: Promise<CommandStatus>;
  readonly #process: NodeProcess;
  #stdin: WritableStream<Uint8Array> | undefined;
  #stdout: SubprocessReadableStream | undefined;
  #stderr: SubprocessReadableStream | undefined;

  constructor(process: NodeProcess) {
    this.#process = process;
    this.pid = process.pid ?? 0;
    this.status = once(process, "close").then(([code, signal]) =>
      toStatus(code as number | null, signal as NodeJS.Signals | null),
    );
    // Avoid an unhandled rejection. Callers that await `status` still get the error.
    this.status.catch(() => undefined);
  }

  get stdin(): WritableStream<Uint8Array> {
    return (this.#stdin ??= Writable.toWeb(
      requirePiped(this.#process.stdin, "stdin"),
    ) as WritableStream<Uint8Array>);
  }

  get stdout(): SubprocessReadableStream {
    return (this.#stdout ??= toWebStream(requirePiped(this.#process.stdout, "stdout")));
  }

  get stderr(): SubprocessReadableStream {
    return (this.#stderr ??= toWebStream(requirePiped(this.#process.stderr, "stderr")));
  }

  async output(): Promise<CommandOutput> {
    const [status, stdout, stderr] = await Promise.all([
      this.status,
      readAll(this.#process.stdout),
      readAll(this.#process.stderr),
    ]);
    return { ...status, stdout, stderr };
  }

  kill(signal: NodeJS.Signals = "SIGTERM"): void {
    this.#process.kill(signal);
  }

  ref(): void {
    this.#process.ref();
  }

  unref(): void {
    this.#process.unref();
  }
}

export type SubprocessReadableStream = ReadableStream<Uint8Array> &
  Pick<Response, "arrayBuffer" | "bytes" | "json" | "text">;

function toWebStream(output: Readable): SubprocessReadableStream {
  const stream = Readable.toWeb(output) as ReadableStream<Uint8Array>;
  return Object.assign(stream, {
    arrayBuffer: async () => new Response(stream).arrayBuffer(),
    bytes: async () => new Response(stream).bytes(),
    json: async () => new Response(stream).json(),
    text: async () => new Response(stream).text(),
  });
}

function requirePiped<Stream>(stream: Stream | null, name: string): Stream {
  if (stream === null) throw new TypeError(`To use ${name}, start the command with { ${name}: "piped" }.`);
  return stream;
}

async function readAll(stream: Readable | null): Promise<Uint8Array> {
  return stream ? toBytes(await buffer(stream)) : new Uint8Array();
}

function toStatus(code: number | null, signal: NodeJS.Signals | null): CommandStatus {
  return { success: code === 0, code: code ?? 128 + (signal ? constants.signals[signal] : 0), signal };
}

function toBytes(bytes: Uint8Array | null): Uint8Array {
  return new Uint8Array(bytes ?? []);
}
