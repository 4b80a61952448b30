import { closeSync, readFileSync } from "node:fs";
import { constants } from "node:os";

/** The judge's handle for controlling a child through the spawner. */
export interface ChildControl {
  /** The id of the outermost process; undefined if it did not start. */
  readonly process: number | undefined;
  readonly ended: Promise<{ readonly ending: ExitReason; readonly stderr: string }>;
  readonly end: (how: "stop" | "dismiss") => void;
}

/** A sandboxed process. Any thread can ask questions and read answers through two blocking pipes. */
export class Child {
  /** The judge's file descriptors, which stay open until {@link dismiss}. */
  readonly questions: number;
  readonly answers: number;
  readonly #control: ChildControl;
  #isOpen = true;
  #inner: number | undefined;

  constructor(questions: number, answers: number, control: ChildControl) {
    this.questions = questions;
    this.answers = answers;
    this.#control = control;
  }

  get ended(): Promise<ExitReason> {
    return this.#control.ended.then(({ ending }) => ending);
  }

  /** The processor time that the submission has used, in milliseconds; null once it has ended. */
  get processorTime(): number | null {
    const { process } = this.#control;
    if (process === undefined) return null;
    // The submission runs in the process that bubblewrap starts.
    return processorTime((this.#inner ??= childrenOf(process)[0]) ?? process);
  }

  /** The beginning of its standard error, available once it has exited. */
  get stderr(): Promise<string> {
    return this.#control.ended.then(({ stderr }) => stderr);
  }

  /** Kills it after a timeout. The cause is reported as lack of memory if its heap is nearly full. */
  stop(): void {
    this.#control.end("stop");
  }

  /** Kills it if it is still running, and closes its pipes. No thread may be using them. */
  async dismiss(): Promise<void> {
    this.#control.end("dismiss");
    await this.#control.ended;
    if (!this.#isOpen) return;
    this.#isOpen = false;
    closeSync(this.questions);
    closeSync(this.answers);
  }
}

export const exitKinds = [
  "too slow",
  "too much memory",
  "no processor time",
  "exit",
  "signal",
  // Killed by a signal from outside, such as Ctrl-C.
  "interrupted",
  // The process was no longer needed.
  "dismissed",
] as const;

/** Why the child process has ended. */
export interface ExitReason {
  readonly kind: (typeof exitKinds)[number];
  /** The exit code, the number of the signal, or the seconds of processor time that it has used up. */
  readonly detail?: number;
}

/** The exit code for a signal is 128 plus its number. */
const signalled = 128;
const { SIGABRT, SIGTRAP, SIGILL, SIGSEGV, SIGKILL } = constants.signals;
/**
 * The signals that indicate a lack of memory. The kernel sends SIGKILL when the machine has none left, and V8 dies with one of
 * the others when its heap is full.
 */
const fullMemory: readonly number[] = [SIGABRT, SIGTRAP, SIGILL, SIGSEGV, SIGKILL];
const interrupts: readonly NodeJS.Signals[] = ["SIGINT", "SIGTERM", "SIGHUP", "SIGQUIT"];

export function exitReasonOf(code: number | null, signal: NodeJS.Signals | null): ExitReason {
  // The submission cannot send signals to the outer process, so these come from outside.
  if (signal !== null && interrupts.includes(signal)) return { kind: "interrupted" };
  const number = signal === null ? Math.max(0, (code ?? 0) - signalled) : constants.signals[signal];
  if (number === 0) return { kind: "exit", detail: code ?? 0 };
  if (fullMemory.includes(number)) return { kind: "too much memory" };
  return number === constants.signals.SIGXCPU ? { kind: "too slow" } : { kind: "signal", detail: number };
}

/** Clock ticks per second in /proc, which are the same on all Linux machines. */
const ticks = 100;

/**
 * The processor time of a process or thread in milliseconds; null if it has ended, or if this is not Linux.
 *
 * @param procPath its folder in /proc, such as `1234` or `1234/task/1240`.
 */
export function processorTime(procPath: string | number): number | null {
  try {
    const stat = readFileSync(`/proc/${procPath}/stat`, "utf8");
    // Split only after the process name, which may contain spaces. proc_pid_stat(5) gives the positions of utime and stime.
    const fields = stat.slice(stat.lastIndexOf(")") + 2).split(" ");
    return ((Number(fields[11]) + Number(fields[12])) * 1_000) / ticks;
  } catch {
    return null;
  }
}

/** The processes that a process has started; none if it has ended, or if the kernel does not list them. */
export function childrenOf(process: number | undefined): readonly number[] {
  try {
    const text = readFileSync(`/proc/${process}/task/${process}/children`, "utf8");
    return text
      .split(" ")
      .filter((part) => part !== "")
      .map(Number);
  } catch (error) {
    const { code } = error as NodeJS.ErrnoException;
    if (code === "ENOENT" || code === "ESRCH") return [];
    throw error;
  }
}
