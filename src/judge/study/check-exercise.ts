import type { ChildProcess } from "node:child_process";
import { catalogued, type PackedExercise, type SavedFailures } from "../core/index.ts";
import { notFoundMessage, fileLimits, readText } from "../../platform/files/index.ts";
import { listenToGuard, ranOutOfMemory } from "../../tools/step-guard/index.ts";
import { failureFile } from "./failure-files.ts";
import { withFinale, withSearchAdvice } from "./finale.ts";
import { shownPath } from "./folders.ts";
import { forkChecker } from "./fork-checker.ts";
import { withSavedFailures } from "./saved-failures.ts";
import {
  judgeInRunner,
  type Checked,
  type JudgingOptions,
  type StartRunner,
  type RunnerMessage,
} from "./solution-runner.ts";

export type { Checked };

/** The options with which `check` judges a solution. */
export interface CheckOptions extends JudgingOptions {
  /** Determines the names and numbers in the judge's questions. Default: 1. */
  readonly seed?: number;
  /** Searches a project for longer than the grader does, and with this seed. */
  readonly longerSeed?: number | undefined;
  /** Whether to record which line of the solution creates each message. @internal */
  readonly withLines?: boolean;
  /** The solution, if it has been extracted from the file already. */
  readonly text?: string;
  /** A process that has already loaded this exercise. By default, a new one is started. @internal */
  readonly checker?: PreparedChecker;
  /** The work folder in which a project's failures are saved, to be replayed first by the next check. By default none are saved. */
  readonly work?: string;
}

/** A process that has loaded an exercise, and waits for a solution. It serves a single check. */
export interface PreparedChecker {
  readonly child: ChildProcess;
}

/** Tells a checker which exercise to load in advance. */
export interface Preparation {
  readonly prepare: string;
  /** Present for a course's own exercise. */
  readonly packed?: PackedExercise;
  /** Whether there is time to warm up, because no solution is waiting. */
  readonly isIdle?: boolean;
}

/** Starts a checker in advance, so that the next check begins at once. Call `child.kill()` if it is not used. */
export function prepareChecker(slug: string): PreparedChecker {
  const child = forkChecker();
  const { packed } = catalogued(slug);
  child.send({ prepare: slug, isIdle: true, ...(packed && { packed }) } satisfies Preparation);
  return { child };
}

/** Judges a learner's file in a child process. Nothing that the solution does makes the promise reject. */
export async function checkFile(
  slug: string,
  file: string,
  { seed = 1, longerSeed, withLines = false, checker, text: extracted, work, ...options }: CheckOptions = {},
): Promise<Checked> {
  const text =
    extracted ?? (await readText(file, fileLimits.source).catch((error: NodeJS.ErrnoException) => error));
  if (typeof text !== "string") checker?.child.kill("SIGKILL");
  if (typeof text !== "string") {
    const sentence =
      text.code === "ENOENT"
        ? `${notFoundMessage("File", file)} (run "npx paxoslab learn ${slug}" to create it)`
        : text.message;
    return { slug, file, printed: "", kind: "not judged", sentence };
  }
  const { packed, scale, isProject } = catalogued(slug);
  const task = { slug, ...(packed && { packed }), scale, solution: { text }, seed, longerSeed, withLines };
  const check = async (savedFailures: SavedFailures): Promise<Checked> => {
    const prepared = checker?.child.connected === true ? [checker.child] : [];
    const start: StartRunner = (onMessage) => runnerOf(prepared.pop() ?? forkChecker())(onMessage);
    const checked = {
      slug,
      file,
      ...(await judgeInRunner(start, { ...task, savedFailures }, options)),
    };
    if (!isProject) return checked;
    const advised = withSearchAdvice(checked, shownPath(file), longerSeed);
    // A cluster cannot load a solution that had to be extracted from its file.
    return extracted === undefined ? withFinale(advised, slug, shownPath(file)) : advised;
  };
  return work === undefined || !isProject
    ? check({})
    : withSavedFailures(slug, failureFile(slug, file, work), check);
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
    const guard = listenToGuard(child);
    void guard.overrun.then((overrun) =>
      onMessage(
        overrun === null
          ? endOf(child)
          : { kind: "overrun", question: Number(overrun.description), excess: overrun.excess },
      ),
    );
    return {
      send: (task) => void child.send(task),
      end: () => {
        // After sending its result the process exits by itself, which lets Node save its compile cache.
        if (!hasAnswered) child.kill("SIGKILL");
      },
      processorTime: guard.processorTime,
    };
  };

function endOf(child: ChildProcess): RunnerMessage {
  if (ranOutOfMemory(child))
    return { kind: "ended", sentence: "Your solution ran out of memory and was stopped.", isExhausted: true };
  const how = child.signalCode ?? `exit code ${child.exitCode}`;
  return { kind: "ended", sentence: `The checker's process ended without a verdict (${how}).` };
}
