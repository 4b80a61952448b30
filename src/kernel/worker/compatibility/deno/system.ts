import fs from "node:fs";
import * as os from "node:os";
import { Readable } from "node:stream";
import { isatty as isTerminal } from "node:tty";
import { inspect as show, type InspectOptions as ShowOptions } from "node:util";
import { denoErrors, asAsync } from "./wrappers.ts";

/** Environment variables. */
export const env = {
  get: (name: string): string | undefined => process.env[name],
  set: (name: string, value: string): void => {
    process.env[name] = value;
  },
  has: (name: string): boolean => name in process.env,
  delete: (name: string): void => {
    Reflect.deleteProperty(process.env, name);
  },
  toObject: (): Record<string, string> => ({ ...process.env }) as Record<string, string>,
} as const;

/** A notebook has no arguments. */
export const args: string[] = [];
export const pid: number = process.pid;
export const ppid: number = process.ppid;
/** Has no effect, because the cell process does not exit when a cell ends. */
export const exitCode: number = 0;
export const noColor: boolean = process.env["NO_COLOR"] !== undefined;
/** Empty, because a notebook has no entry module. */
export const mainModule: string = "";

export const cwd: () => string = () => process.cwd();
export const chdir = denoErrors((folder: string): void => process.chdir(folder));
export const umask = (mask?: number): number => process.umask(mask as number);
/** A notebook has no console, so this returns the conventional size of a terminal. */
export const consoleSize = (): { columns: number; rows: number } => ({ columns: 80, rows: 24 });
export const execPath = (): string => process.execPath;
export const exit = (code?: number): never => process.exit(code);
export const hostname = (): string => os.hostname();
export const osRelease = (): string => os.release();
export const osUptime = (): number => os.uptime();
export const loadavg = (): number[] => os.loadavg();
export const uid = (): number | null => process.getuid?.() ?? null;
export const gid = (): number | null => process.getgid?.() ?? null;
export const memoryUsage = (): NodeJS.MemoryUsage => process.memoryUsage();
export const kill = (pid: number, signal: NodeJS.Signals = "SIGTERM"): void => void process.kill(pid, signal);
export const isatty = (descriptor: number): boolean => isTerminal(descriptor);

export function systemMemoryInfo(): Readonly<Record<"total" | "free" | "available", number>> {
  const free = os.freemem();
  return { total: os.totalmem(), free, available: free };
}

const systems: Readonly<Record<string, string>> = { win32: "windows" };
const architectures: Readonly<Record<string, string>> = { x64: "x86_64", arm64: "aarch64" };

const targets: Readonly<Record<string, string>> = { win32: "pc-windows-msvc", darwin: "apple-darwin" };
const arch = architectures[process.arch] ?? process.arch;

export const build = {
  target: `${arch}-${targets[process.platform] ?? `unknown-${process.platform}-gnu`}`,
  os: systems[process.platform] ?? process.platform,
  arch,
  standalone: false,
} as const;

/** Has no `deno` field, because this is not Deno. */
export const version = { v8: process.versions.v8, typescript: "7" } as const;

export interface InspectOptions {
  readonly depth?: number;
  readonly colors?: boolean;
  readonly sorted?: boolean;
  readonly showHidden?: boolean;
  readonly getters?: boolean;
  readonly compact?: boolean;
  readonly breakLength?: number;
}

export function inspect(value: unknown, options: InspectOptions = {}): string {
  return show(value, options as ShowOptions);
}

interface Output {
  readonly write: (bytes: Uint8Array) => Promise<number>;
  readonly writeSync: (bytes: Uint8Array) => number;
  readonly isTerminal: () => boolean;
  readonly writable: WritableStream<Uint8Array>;
}

function outputTo(stream: NodeJS.WriteStream): Output {
  const write = (bytes: Uint8Array): number => {
    stream.write(bytes);
    return bytes.length;
  };
  return {
    write: async (bytes) => write(bytes),
    writeSync: write,
    isTerminal: () => false,
    get writable() {
      return new WritableStream<Uint8Array>({ write: (bytes) => void write(bytes) });
    },
  };
}

export const stdout: Output = outputTo(process.stdout);
export const stderr: Output = outputTo(process.stderr);

/** Reads what the user types, a line at a time. */
export const stdin = {
  readSync: (bytes: Uint8Array): number | null => fs.readSync(0, bytes) || null,
  read: async (bytes: Uint8Array): Promise<number | null> => stdin.readSync(bytes),
  isTerminal: (): boolean => false,
  get readable(): ReadableStream<Uint8Array> {
    return Readable.toWeb(process.stdin) as ReadableStream<Uint8Array>;
  },
};

const grantedSync: (descriptor?: object) => { readonly state: "granted" } = () => ({ state: "granted" });
const granted = asAsync(grantedSync);

/** A notebook has all the permissions of its user, and cannot revoke them. */
export const permissions = {
  query: granted,
  request: granted,
  revoke: granted,
  querySync: grantedSync,
  requestSync: grantedSync,
  revokeSync: grantedSync,
};
