import { spawn, type ChildProcess } from "node:child_process";
import { once } from "node:events";
import { existsSync } from "node:fs";
import { basename } from "node:path";
import { setTimeout as sleep } from "node:timers/promises";
import { SourceFiles } from "../../protocol-file/source-files.ts";
import { badUsage, CliError } from "../../../platform/command/index.ts";
import { verifyExitCode } from "../exit-codes.ts";
import { notFoundMessage } from "../../../platform/files/index.ts";

/** The polling interval, in milliseconds. */
const pollIntervalMs = 150;

/**
 * Verifies a file again whenever it or a file that it imports is saved, until Ctrl-C. The last verdict stays on the
 * screen until the next one is there.
 */
export async function watchFile(path: string | undefined): Promise<number> {
  if (path === undefined || !/\.[cm]?[jt]s$/i.test(path)) {
    throw badUsage("--watch needs a model file, such as lock.ts.");
  }
  if (!existsSync(path)) throw new CliError(notFoundMessage("File", path), verifyExitCode.file);
  const args = process.argv.slice(2).filter((argument) => argument !== "--watch");
  const sources = new SourceFiles(path);
  const saved = (): boolean => sources.haveChanged();
  const end = new AbortController();
  // Ctrl-C also reaches the child process, which then reports its results so far.
  process.on("SIGINT", () => end.abort());
  while (!end.signal.aborted) {
    const run = new Run(args);
    const isDone = run.verdict.then(() => true);
    let isSaved = false;
    // A save cancels the running search, whose verdict would be about old code.
    while (!isSaved && !end.signal.aborted && !(await Promise.race([isDone, sleep(pollIntervalMs, false)]))) {
      // A lock may make this run fail, and releasing it changes no timestamp.
      sources.noteLocks();
      isSaved = saved();
    }
    if (isSaved) run.stop();
    const verdict = await run.verdict;
    if (isSaved) continue;
    if (verdict !== "") process.stdout.write(`${freshScreen()}${verdict}\n`);
    if (!end.signal.aborted)
      process.stderr.write(`${clockTime()} Waiting for ${basename(path)} to be saved (Ctrl-C to quit)\n`);
    while (!end.signal.aborted && !saved()) await sleep(pollIntervalMs);
  }
  return verifyExitCode.interrupted;
}

/** Runs `paxoslab verify` in a child process, which loads the latest code and can be killed at any time. */
class Run {
  readonly #process: ChildProcess;
  /** The child's standard output, which is empty if it was stopped or only reported an error. */
  readonly verdict: Promise<string>;

  constructor(args: readonly string[]) {
    const program = process.argv[1]!;
    this.#process = spawn(process.execPath, [...process.execArgv, program, ...args], {
      stdio: ["ignore", "pipe", "inherit"],
    });
    this.verdict = this.#read();
  }

  stop(): void {
    this.#process.kill();
  }

  async #read(): Promise<string> {
    let text = "";
    this.#process.stdout!.setEncoding("utf8").on("data", (part: string) => (text += part));
    await once(this.#process, "close");
    return text;
  }
}

/** Clears the screen by scrolling, so that the earlier output stays in the scrollback. */
function freshScreen(): string {
  const { isTTY, rows } = process.stdout;
  return isTTY ? `${"\n".repeat(Math.max(0, rows - 1))}\u001B[H\u001B[J` : "";
}

const clockTime = (): string => new Date().toLocaleTimeString("en-GB");
