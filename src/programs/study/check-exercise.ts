import { fork, type ChildProcess } from "node:child_process";
import { fileURLToPath } from "node:url";
import { catalogued, type PackedExercise } from "../../course/judge/index.ts";
import { fileLimits, LimitError, readText } from "../../notebook/files/index.ts";
import { suitableNode } from "../../notebook/runtime/node.js";
import { processorTime } from "../grader/linux/child.ts";
import {
  judgeInRunner,
  type Checked,
  type JudgingOptions,
  type StartRunner,
  type RunnerMessage,
} from "./solution-runner.ts";

export type { Checked };

export interface CheckOptions extends JudgingOptions {
  /** What the cases draw from; by default 1, so that the same module gets the same answer every time. */
  readonly seed?: number;
  /** Whether to find out which lines of the module make the messages that it sends. */
  readonly withLines?: boolean;
  /** The solution, if it has been extracted from the file already. */
  readonly text?: string;
  /** A process that waits for this exercise; without, one is started. */
  readonly checker?: PreparedChecker;
}

/** A process that has loaded an exercise, and waits for a solution to look at: for one check only. */
export interface PreparedChecker {
  readonly child: ChildProcess;
}

/** What a checker is told before there is something to judge. */
export interface Preparation {
  readonly prepare: string;
  /** If a course has added the exercise. */
  readonly packed?: PackedExercise;
}

/** Starts a process for a check to come, so that the check begins at once. End it with `child.kill()` if none comes. */
export function prepareChecker(slug: string): PreparedChecker {
  const child = forkChecker();
  const { packed } = catalogued(slug);
  child.send({ prepare: slug, ...(packed && { packed }) } satisfies Preparation);
  return { child };
}

/** Judges a learner's module in a process of its own. Never rejects because of what the module does. */
export async function checkFile(
  slug: string,
  file: string,
  { seed = 1, withLines = false, checker, text: extracted, ...options }: CheckOptions = {},
): Promise<Checked> {
  const text =
    extracted ?? (await readText(file, fileLimits.source).catch((error: NodeJS.ErrnoException) => error));
  if (text instanceof LimitError)
    return { slug, file, printed: "", kind: "not judged", sentence: text.message };
  if (typeof text !== "string") {
    const sentence =
      text.code === "ENOENT"
        ? `There is no file ${file}. "npx paxoslab learn ${slug}" makes it.`
        : `${file} cannot be read (${text.code ?? text.message}).`;
    return { slug, file, printed: "", kind: "not judged", sentence };
  }
  const { packed } = catalogued(slug);
  const task = { slug, ...(packed && { packed }), solution: { text }, seed, withLines };
  const child = checker?.child.connected === true ? checker.child : forkChecker();
  return { slug, file, ...(await judgeInRunner(runnerOf(child), task, options)) };
}

/** With a heap of this size a checker needs a tenth of it; one that fills it is stopped before the machine becomes slow. */
const heapMegabytes = 1024;

function forkChecker(): ChildProcess {
  const entry = fileURLToPath(
    new URL(import.meta.url.endsWith(".ts") ? "checker.ts" : "checker.js", import.meta.url),
  );
  return fork(entry, [], {
    execPath: suitableNode(),
    execArgv: [`--max-old-space-size=${heapMegabytes}`, "--disable-warning=ExperimentalWarning"],
    // A trace is plain data and more than JSON can say: undefined fields count.
    serialization: "advanced",
    stdio: ["ignore", "pipe", "pipe", "ipc"],
  });
}

const runnerOf =
  (child: ChildProcess): StartRunner =>
  (onMessage) => {
    let hasAnswered = false;
    for (const stream of [child.stdout, child.stderr])
      stream?.setEncoding("utf8").on("data", (text: string) => onMessage({ kind: "printed", text }));
    child.on("message", (message: RunnerMessage) => {
      hasAnswered ||= message.kind === "judged" || message.kind === "does not load";
      onMessage(message);
    });
    child.on("error", ({ message }) =>
      onMessage({ kind: "ended", sentence: `The checker did not start: ${message}.` }),
    );
    child.on("exit", (...how) => onMessage({ kind: "ended", sentence: exitText(...how) }));
    return {
      send: (task) => void child.send(task),
      end: () => {
        // After its result it ends by itself, and Node keeps what it has compiled.
        if (!hasAnswered) child.kill("SIGKILL");
      },
      processorTime: () => processorTime(child.pid!),
    };
  };

function exitText(code: number | null, signal: NodeJS.Signals | null): string {
  if (signal === "SIGABRT" || code === 134)
    return "It took more memory than there is for it, and was stopped.";
  return `Its process ended before there was a verdict (${signal ?? `exit code ${code}`}): does it call process.exit?`;
}
