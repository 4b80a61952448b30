/** Builds the command that starts a sandbox, and its seccomp filter. */
import { existsSync } from "node:fs";
import { dirname } from "node:path";

export type Command = readonly [program: string, ...args: readonly string[]];

export interface NodeCommand {
  /** The source of the program that Node runs. */
  readonly script: string;
  /** In megabytes. */
  readonly heap: number;
}

/**
 * The command that runs Node without permissions: no files, processes, threads, addons or WebAssembly, and no code from
 * strings. `--jitless` turns off V8's JIT compilers, the source of most known escapes from V8. A solution's calls are short,
 * so they do not need that speed.
 */
export function nodeCommand({ script, heap }: NodeCommand): Command {
  return [
    process.execPath,
    "--permission",
    "--jitless",
    "--no-addons",
    "--no-warnings",
    "--disallow-code-generation-from-strings",
    "--v8-pool-size=0",
    `--max-old-space-size=${heap}`,
    "--max-semi-space-size=2",
    "--input-type=commonjs",
    "--eval",
    script,
  ];
}

export interface SandboxOptions {
  readonly command: Command;
  /** The child's file descriptor for the system call filter. */
  readonly filter: number | null;
  /** In megabytes. */
  readonly heap: number;
  /** In seconds; the default is more than any submission needs. */
  readonly processorTime?: number;
}

/** The memory that Node needs besides the heap, in megabytes. */
const runtimeMegabytes = 48;
/** In seconds. The grader's own limits end a submission earlier, even one for a project. */
export const defaultProcessorTime = 900;

/**
 * Wraps a command in bubblewrap and in the kernel's resource limits (see prlimit(1) and bwrap(1)).
 *
 * It omits `--new-session`, because on a busy machine the scheduler would make a separate session compete with the judge. That
 * option guards against injecting input into a terminal, but the submission cannot reach a terminal, and the seccomp filter
 * blocks such input anyway.
 */
export function sandboxCommand(options: SandboxOptions): Command {
  const { command, filter, heap, processorTime = defaultProcessorTime } = options;
  const [program, ...args] = command;
  const inside = "/node";
  return [
    "prlimit",
    "--core=0",
    "--fsize=0",
    "--nofile=64",
    `--cpu=${processorTime}`,
    // Limits writable memory, including buffers. The address space cannot be limited, since V8 reserves
    // gigabytes of it.
    `--data=${(3 * heap + runtimeMegabytes) * 1_048_576}`,
    "--",
    "bwrap",
    "--unshare-all",
    "--unshare-user",
    "--die-with-parent",
    "--as-pid-1",
    "--clearenv",
    "--cap-drop",
    "ALL",
    "--uid",
    "65534",
    "--gid",
    "65534",
    "--hostname",
    "sandbox",
    ...(filter === null ? [] : ["--seccomp", String(filter)]),
    "--ro-bind",
    program,
    inside,
    ...[...libraries(), ...externalBuiltins()].flatMap((file) => ["--ro-bind", file, file]),
    ...libraryPath(),
    "--remount-ro",
    "/",
    "--chdir",
    "/",
    "--",
    inside,
    ...args,
  ];
}

/**
 * A Node from conda finds its libraries relative to its own path, which differs inside the sandbox. The system's
 * library folders need no entry, because the loader searches them anyway.
 */
function libraryPath(): readonly string[] {
  const folders = new Set(libraries().map(dirname));
  const others = [...folders].filter(
    (folder) => !/^(?:\/usr)?\/lib(?:64)?(?:\/[^/]+-linux-\w+)?$/.test(folder),
  );
  return others.length === 0 ? [] : ["--setenv", "LD_LIBRARY_PATH", others.join(":")];
}

/** Linux distributions keep some of Node's built-in modules in separate files, without which Node does not start. */
function externalBuiltins(): readonly string[] {
  const defines = process.config.target_defaults.defines as readonly string[];
  const files = defines.flatMap((define) => /^NODE_SHARED_BUILTIN_\w+_PATH=(.+)/.exec(define)?.[1] ?? []);
  return files.filter((file) => existsSync(file));
}

let loaded: readonly string[] | null = null;

/** The shared libraries of the running Node, which the sandbox runs too. */
function libraries(): readonly string[] {
  if (loaded !== null) return loaded;
  const report = process.report as unknown as Reporting;
  // Otherwise the report looks up the host names of all network connections.
  report.excludeNetwork = true;
  const { sharedObjects } = report.getReport();
  loaded = sharedObjects.filter((file) => file.startsWith("/") && !file.endsWith(".node"));
  return loaded;
}

interface Reporting {
  excludeNetwork: boolean;
  getReport(): { readonly sharedObjects: readonly string[] };
}
