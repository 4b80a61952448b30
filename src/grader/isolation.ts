import { execFile } from "node:child_process";
import { read, existsSync, readFileSync } from "node:fs";
import { availableParallelism, release } from "node:os";
import { promisify } from "node:util";
import { usableMemory } from "../platform/runtime/index.ts";
import { formatCount } from "../text/index.ts";
import { runnerScript } from "./inside/bundle.ts";
import { defaultLimits } from "../judge/submission/limits.ts";
import { seccompFilter } from "./linux/seccomp.ts";
import { Spawner } from "./linux/spawner.ts";

/** How submissions are isolated. Every report records this. */
export type Isolation =
  /**
   * A separate process on Linux. It sees no files except Node's, no network and no other processes, and has
   * limits on memory and time. Inside, Node runs without permissions, and the submission in a separate
   * realm.
   */
  | { readonly kind: "bubblewrap" }
  /**
   * QuickJS, an interpreter compiled to WebAssembly, in a thread that can be terminated. It works everywhere, but is a single
   * barrier, whereas "bubblewrap" has three: the realm, Node's permissions and the sandboxed process.
   */
  | { readonly kind: "quickjs" };

/** Whether the isolation is strong enough for real grading. */
export const isStrong = ({ kind }: Isolation): boolean => kind === "bubblewrap";

/** The strongest isolation on this machine. Starts a process to find out. */
export async function strongestIsolation(): Promise<Isolation> {
  return { kind: (await bubblewrapError()) === null ? "bubblewrap" : "quickjs" };
}

/** In milliseconds. A sandbox that cannot work exits at once, so only a very busy machine takes long. */
const timeoutMs = 600_000;

/** Starts the same sandbox as for submissions, and waits for its first output. Null if it works. */
async function bubblewrapError(): Promise<string | null> {
  if (process.platform !== "linux") return "bubblewrap is available only on Linux.";
  const script = await runnerScript();
  const spawner = new Spawner();
  try {
    const child = await spawner.start({ script, heap: defaultLimits.heap, sandbox: "bubblewrap" });
    const timer = setTimeout(() => child.stop(), timeoutMs);
    const { buffer, bytesRead } = await promisify(read)(child.answers, Buffer.alloc(64), 0, 64, null);
    clearTimeout(timer);
    const works = buffer.toString("utf8", 0, bytesRead) === "ready\n";
    await child.dismiss();
    return works ? null : firstLine(await child.stderr);
  } catch (error) {
    return firstLine(error instanceof Error ? error.message : String(error));
  } finally {
    spawner.close();
  }
}

function firstLine(stderr: string): string {
  const [line = ""] = stderr.trim().split("\n");
  return line === "" ? "The sandbox exited without an error message." : line;
}

/** A requirement for grading on this machine. */
export type Requirement =
  | { readonly kind: "fine"; readonly sentence: string }
  | { readonly kind: "missing"; readonly sentence: string; readonly fix: string };

interface Examination {
  readonly requirements: readonly Requirement[];
  /** Whether submissions can be isolated well enough for real grading. */
  readonly isStrong: boolean;
}

/** The programs that a sandbox needs, each with its purpose as the end of a sentence. */
const programs = [
  { name: "prlimit", purpose: "limits on memory, files and processor time", fix: "apt install util-linux." },
  { name: "mkfifo", purpose: "pipes between judge and sandbox", fix: "apt install coreutils." },
  {
    name: "bwrap",
    purpose: "isolation of files, network and processes",
    fix: "apt install bubblewrap (Debian, Ubuntu), dnf install bubblewrap (Fedora), apk add bubblewrap (Alpine).",
  },
];

/** Checks whether this machine can grade untrusted code, and tries to start a sandbox. */
export async function checkRequirements(): Promise<Examination> {
  if (process.platform !== "linux") return { requirements: [machine(), notLinux], isStrong: false };
  const found = await Promise.all(programs.map(examineProgram));
  const error = await bubblewrapError();
  const isComplete = found.every(({ kind }) => kind === "fine");
  const fix = isComplete
    ? howToAllowNamespaces()
    : "install what is missing above, then run paxoslab doctor again.";
  const sandbox =
    error === null
      ? fine("The sandbox starts and responds.")
      : missing(`The sandbox does not start: ${error}`, fix);
  return { requirements: [machine(), ...found, systemCalls(), sandbox], isStrong: error === null };
}

const fine = (message: string): Requirement => ({ kind: "fine", sentence: message });
const missing = (message: string, fix: string): Requirement => ({ kind: "missing", sentence: message, fix });

const notLinux = missing(
  `The strongest isolation needs Linux, but this is ${process.platform}.`,
  "grade on a Linux machine, in a virtual machine, or in WSL 2.",
);

const systemCalls = (): Requirement =>
  seccompFilter(process.arch) === null
    ? missing(
        `System calls are not filtered on this processor (${process.arch}); the rest of the isolation works.`,
        "no action is needed. The filter is available only on x64 and arm64.",
      )
    : fine("A seccomp filter blocks system calls for processes, sockets and mounts.");

/** The available resources; in a container, its limits. */
function machine(): Requirement {
  const gigabytes = (usableMemory() / 2 ** 30).toFixed(1);
  const jobs = availableParallelism();
  return fine(
    `Node ${process.versions.node} on ${process.platform} ${release()} (${process.arch}), ${gigabytes} GB of memory, ` +
      `${formatCount(jobs, "processor")}.`,
  );
}

/** Checks whether a program is installed, by asking for its version. */
async function examineProgram({ name, purpose, fix }: (typeof programs)[number]): Promise<Requirement> {
  try {
    const { stdout } = await promisify(execFile)(name, ["--version"], { timeout: 10_000 });
    const [version = name] = stdout.trim().split("\n");
    return fine(`${name} is installed, for ${purpose}: ${version}.`);
  } catch (error) {
    // On small systems, a program may exist without a --version option.
    return (error as NodeJS.ErrnoException).code === "ENOENT"
      ? missing(`${name} is not installed; it is needed for ${purpose}.`, fix)
      : fine(`${name} is installed, for ${purpose}.`);
  }
}

/** How an administrator can allow user namespaces, as the end of a sentence. */
function howToAllowNamespaces(): string {
  const settings = [
    { file: "/proc/sys/user/max_user_namespaces", bad: "0", fix: "sysctl user.max_user_namespaces=15000" },
    {
      file: "/proc/sys/kernel/unprivileged_userns_clone",
      bad: "0",
      fix: "sysctl kernel.unprivileged_userns_clone=1",
    },
    {
      // Since Ubuntu 23.10, AppArmor allows them only to programs with a profile.
      file: "/proc/sys/kernel/apparmor_restrict_unprivileged_userns",
      bad: "1",
      fix: "sysctl kernel.apparmor_restrict_unprivileged_userns=0, or give bwrap an AppArmor profile with userns",
    },
  ];
  const found = settings.filter(({ file, bad }) => kernelSetting(file) === bad).map(({ fix }) => fix);
  if (found.length > 0) return `as root, ${found.join("; ")}.`;
  return existsSync("/.dockerenv") || existsSync("/run/.containerenv")
    ? "start the container with --security-opt seccomp=unconfined --security-opt apparmor=unconfined --security-opt systempaths=unconfined."
    : "allow this user to create user namespaces; in a container, allow the unshare system call.";
}

function kernelSetting(file: string): string | null {
  try {
    return readFileSync(file, "utf8").trim();
  } catch {
    // The kernel does not have this setting.
    return null;
  }
}
