import { enableCompileCache } from "node:module";
import { resolve } from "node:path";
import { emitKeypressEvents, type Key as Press } from "node:readline";
import { catalogue } from "../../core/index.ts";
import { isSamePath, describeFileError } from "../../../platform/files/index.ts";
import {
  advance,
  afterAttempt,
  emptySession,
  exercisesHere,
  layOut,
  nextToDo,
  noteProgress,
  ProgressError,
  readProgress,
  reset,
  screen,
  scrolledIn,
  solutionFile,
  solutionText,
  migrateSolutions,
  updateExercise,
  type Happening,
  type Key,
  type Session,
  type Intent,
} from "../../study/index.ts";
import { hintsOf } from "../../study/hints.ts";
import { withRunPage } from "../../study/failure-files.ts";
import { courseExercises, defaultWorkFolder, shownPath } from "../../study/folders.ts";
import { rungText } from "../../study/ladder.ts";
import { ReadyChecker } from "../../study/ready-checker.ts";
import { followLadder } from "../../study/terminal-ladder.ts";
import { withHint } from "../../study/progress-record.ts";
import { badUsage, CliError, exitCode } from "../../../platform/command/index.ts";
import { checkExitCode } from "../exit-codes.ts";
import { isSolutionHidden } from "../../study/reference-solutions.ts";
import { typeErrorsFirst } from "./check.ts";
import type { LoadGraderReader } from "./grader-reader.ts";
import { SaveWatcher } from "./save-watcher.ts";

export interface LearnFlags {
  readonly dir?: string;
  readonly course?: string;
}

const letterKeys: readonly string[] = ["h", "l", "r", "s", "n", "c", "q", "y"] satisfies readonly Key[];

const namedKeys: Readonly<Record<string, Key>> = {
  up: "up",
  down: "down",
  k: "up",
  j: "down",
  pageup: "page up",
  pagedown: "page down",
  space: "page down",
  return: "enter",
  enter: "enter",
  escape: "escape",
};

function keyOf(text: string | undefined, { name, ctrl }: Press): Key | undefined {
  if (ctrl === true) return name === "c" || name === "d" ? "q" : undefined;
  if (name !== undefined && Object.hasOwn(namedKeys, name)) return namedKeys[name];
  // Any other key acts as Escape, which also answers a question with no.
  return text !== undefined && letterKeys.includes(text) ? (text as Key) : "escape";
}

/** Switches the terminal to its alternate screen, and hides the cursor. @returns a function that restores it. */
function openScreen(onKey: (key: Key) => void, onResize: () => void): () => void {
  const onPress = (text: string | undefined, press: Press): void => {
    const key = keyOf(text, press);
    if (key !== undefined) onKey(key);
  };
  emitKeypressEvents(process.stdin);
  process.stdin.setRawMode(true).resume();
  process.stdin.on("keypress", onPress);
  process.stdout.on("resize", onResize);
  process.stdout.write("\u001B[?1049h\u001B[?25l");
  return () => {
    process.stdin.off("keypress", onPress);
    process.stdout.off("resize", onResize);
    process.stdin.setRawMode(false).pause();
    process.stdout.write("\u001B[?25h\u001B[?1049l");
  };
}

/** Runs until the learner quits. */
export async function learn(
  slug: string | undefined,
  { dir, course }: LearnFlags,
  loadReader: LoadGraderReader,
): Promise<number> {
  const hiddenSolutions =
    course === undefined ? [] : (await (await loadReader()).loadCourseForLearners(course)).hiddenSolutions;
  if (slug !== undefined && !catalogue.some((entry) => entry.slug === slug)) {
    const names = catalogue.map((entry) => entry.slug).join(", ");
    throw badUsage(`There is no exercise "${slug}". The exercises are ${names}.`);
  }
  if (!process.stdin.isTTY || !process.stdout.isTTY) {
    throw badUsage(noTerminal(process.env, process.platform));
  }
  enableCompileCache();
  await migrateSolutions();
  const exercises =
    dir === undefined || isSamePath(resolve(dir), courseExercises) ? exercisesHere() : resolve(dir);
  const progress = await readProgress();
  const first = slug ?? nextToDo(progress) ?? catalogue[0]!.slug;
  try {
    return await new LearnLoop(exercises, hiddenSolutions).run({ ...emptySession, slug: first, progress });
  } catch (error) {
    const { syscall, path } = error as NodeJS.ErrnoException;
    if (syscall === undefined) throw error;
    const sentence = `${path ?? exercises} cannot be used: ${describeFileError(error)}.`;
    throw new CliError(sentence, checkExitCode.noFile, { cause: error });
  }
}

/** The signals that end the program. They are handled so that the terminal is restored first. */
const signals = ["SIGINT", "SIGTERM", "SIGHUP"] as const;

/** Drives the session, which is a pure state machine: feeds it keys and results, and carries out its effects (`Intent`). */
class LearnLoop {
  readonly #exercises: string;
  readonly #hiddenSolutions: readonly string[];
  readonly #watcher = new SaveWatcher(
    () => this.#dispatch({ kind: "saved" }),
    (error) => this.#end.reject(error),
  );
  readonly #checker = new ReadyChecker();
  readonly #end = Promise.withResolvers<number>();
  #session: Session = emptySession;
  /** Aborts the running check when a later save makes it obsolete. */
  #latestCheck = new AbortController();

  constructor(exercises: string, hiddenSolutions: readonly string[]) {
    this.#exercises = exercises;
    this.#hiddenSolutions = hiddenSolutions;
  }

  async run(session: Session): Promise<number> {
    this.#session = session;
    const closeScreen = openScreen(
      (key) => this.#dispatch({ kind: "key", key }),
      () => this.#draw(),
    );
    const stop = (): void => this.#end.resolve(exitCode.interrupted);
    for (const signal of signals) process.once(signal, stop);
    try {
      this.#start({ kind: "begin", slug: session.slug });
      return await this.#end.promise;
    } finally {
      this.#watcher.stop();
      this.#latestCheck.abort();
      this.#checker.close();
      closeScreen();
      for (const signal of signals) process.off(signal, stop);
    }
  }

  #dispatch(happening: Happening): void {
    const { session, intents } = advance(this.#session, happening);
    this.#session = scrolledIn(session, process.stdout);
    this.#draw();
    for (const intent of intents) this.#start(intent);
  }

  #draw(): void {
    const lines = screen(this.#session, process.stdout).map((line) => `${line}\u001B[K`);
    // Overwrite line by line, because clearing the screen first would flicker.
    process.stdout.write(`\u001B[H${lines.join("\r\n")}\u001B[J`);
  }

  #start(intent: Intent): void {
    // An error here, such as a full disk, ends the program after the terminal is restored.
    this.#carryOut(intent).catch((error: unknown) => this.#end.reject(error));
  }

  async #carryOut(intent: Intent): Promise<void> {
    const { slug } = this.#session;
    switch (intent.kind) {
      case "begin":
        return this.#begin(intent.slug);
      case "check":
        return this.#check();
      case "reset": {
        const kept = await reset(slug, this.#exercises);
        const hints = await hintsOf(slug);
        this.#session = { ...this.#session, hints };
        this.#dispatch({ kind: "reset", kept });
        return;
      }
      case "read solution": {
        const text = await solutionText(slug);
        await this.#saveProgress((before) => ({ ...before, solutionShown: true }));
        this.#dispatch({ kind: "solution", text });
        return;
      }
      case "note hint":
        return this.#saveProgress((before) => withHint(before, intent.nth));
      case "quit":
        this.#end.resolve(exitCode.ok);
    }
  }

  async #begin(slug: string): Promise<void> {
    await updateExercise(slug, this.#exercises);
    await layOut(slug, this.#exercises);
    const file = solutionFile(slug, this.#exercises);
    await this.#watcher.watch(file);
    this.#dispatch({
      kind: "begun",
      slug,
      file: shownPath(file),
      hints: await hintsOf(slug),
      isSolutionHidden: isSolutionHidden(slug, this.#hiddenSolutions),
    });
  }

  async #check(): Promise<void> {
    this.#latestCheck.abort();
    const { signal } = (this.#latestCheck = new AbortController());
    const { slug } = this.#session;
    const file = solutionFile(slug, this.#exercises);
    this.#session = { ...this.#session, ladder: [] };
    const ladder = await followLadder(slug, (rungs) => {
      if (signal.aborted) return;
      this.#session = { ...this.#session, ladder: rungs.map(rungText) };
      this.#draw();
    });
    const [typeErrors, checked] = await Promise.all([
      typeErrorsFirst(file),
      this.#checker.check(slug, file, { signal, work: defaultWorkFolder(), ...ladder }).then(withRunPage),
    ]);
    if (signal.aborted) return;
    this.#session = { ...this.#session, ladder: [] };
    this.#dispatch({ kind: "checked", checked, typeErrors });
    if (checked.kind === "judged") {
      await this.#saveProgress((before) => afterAttempt(before, checked.verdict, new Date()), slug);
    }
  }

  async #saveProgress(change: Parameters<typeof noteProgress>[1], slug = this.#session.slug): Promise<void> {
    try {
      this.#dispatch({ kind: "progress", progress: await noteProgress(slug, change) });
    } catch (error) {
      if (!(error instanceof ProgressError)) throw error;
      this.#dispatch({ kind: "trouble", sentence: error.message });
    }
  }
}

/** The error message for running `paxoslab learn` without a terminal. */
export function noTerminal(env: NodeJS.ProcessEnv, platform: NodeJS.Platform): string {
  const sentence = `"paxoslab learn" needs an interactive terminal. To check an exercise once, run "paxoslab check acceptor".`;
  // Git Bash's mintty is not a TTY for native programs, and winpty cannot start the `npx` shell script.
  const isGitBash = platform === "win32" && env["MSYSTEM"] !== undefined;
  return isGitBash
    ? `${sentence} Git Bash does not provide such a terminal: open Windows Terminal, or run winpty npx.cmd paxoslab learn.`
    : sentence;
}
