import { availableParallelism } from "node:os";
import type { Recording, Settings } from "../../verify/index.ts";
import { fileLimits, readJsonText } from "../../../platform/files/index.ts";
import { knobNames } from "../../../protocols/core/index.ts";
import { families } from "../../../protocols/models.ts";
import {
  badUsage,
  cannotBeRead,
  CliError,
  requireWritable,
  writeOutputFile,
  ProgressLine,
  rejectOverwriting,
} from "../../../platform/command/index.ts";
import { verifyExitCode } from "../exit-codes.ts";
import type { TypeDiagnostic } from "../../protocol-file/type-errors.ts";
import { runInWorker, type Method, type Task, type Verdict } from "./worker-client.ts";
import { withImportedFiles } from "../../protocol-file/imported-files.ts";

/** The methods that end in a verdict. */
type VerdictMethod = Exclude<Method["kind"], "explore" | "share of walks">;

export interface VerifyFlags extends Partial<Settings> {
  readonly model?: string;
  /** The number of random walks, or false for `--no-walk`. */
  readonly walk?: number | false;
  readonly exact?: true;
  readonly runs?: number;
  readonly random?: number;
  /** The number of steps for the search in rounds. */
  readonly rounds?: number;
  readonly seed?: number;
  readonly threads?: number;
  readonly maxDepth?: number;
  readonly maxStates?: number;
  readonly maxSeconds?: number;
  readonly maxMemory?: number;
  readonly stepSeconds: number;
  readonly minimise?: true;
  readonly save?: string;
  readonly saveSearch?: string;
  readonly resume?: string;
  readonly test?: string;
  readonly replay?: string;
  /** A path, or true to open the browser. */
  readonly explore?: string | true;
  readonly html?: string;
  readonly watch?: true;
  readonly types: boolean;
  readonly json?: true;
}

/** One thread of a search expands states, and one stores them. */
const maxSearchThreads = 2;

/** Resolves with the exit code. */
export async function verify(nameOrPath: string | undefined, flags: VerifyFlags): Promise<number> {
  if (nameOrPath !== undefined && flags.model !== undefined && nameOrPath !== flags.model) {
    throw badUsage(`Specify either ${nameOrPath} or --model ${flags.model}, not both.`);
  }
  const recording = flags.replay === undefined ? null : await readRecording(flags.replay);
  const subject = subjectOf(nameOrPath ?? flags.model, flags) ?? recording?.subject ?? null;
  if (subject === null) {
    process.stdout.write(listing());
    return verifyExitCode.ok;
  }
  await requireOutputs(subject, flags);
  const { stepSeconds, test } = flags;
  const [minimise, html] = [flags.minimise === true, flags.html !== undefined];
  const task = {
    subject,
    method: methodOf(flags, recording),
    stepSeconds,
    test,
    minimise,
    html,
    json: flags.json === true,
  };
  const isSearched = subject.kind === "file" && ["search", "walk"].includes(task.method.kind);
  // The list is ready while the worker is still loading.
  const listed = isSearched && listUnsupported(subject.path);
  const pending = runUntilInterrupted(task).finally(async () => listed);
  const checked = subject.kind === "file" && flags.types ? typeErrorsIn(subject.path) : [];
  const { verdict, wasInterrupted } = await pending.catch(async (error: unknown) => {
    const errors = await checked;
    if (errors.length > 0) process.stderr.write(`${await formatTypeErrors(errors)}\n`);
    throw error;
  });
  const typeErrors = await checked;
  if (flags.json === true) {
    process.stdout.write(`${JSON.stringify({ ...verdict.json, typeErrors }, null, 2)}\n`);
  } else {
    process.stdout.write(`${verdict.text}\n`);
    if (typeErrors.length > 0) process.stdout.write(`\n${await formatTypeErrors(typeErrors)}`);
  }
  await writeCounterexample(verdict, flags);
  if (flags.html !== undefined) {
    const { verdictPage } = await import("./page.ts");
    await writeOutputFile(flags.html, verdictPage(verdict, subject), verifyExitCode.file);
  }
  if (flags.explore !== undefined) {
    const script = (verdict.recording ?? recording)?.script ?? [];
    const { writeExplorer } = await import("./page.ts");
    await writeExplorer(
      task,
      script,
      await runInWorker<"explore">({ ...task, method: { kind: "explore", script } }),
      flags.explore,
    );
  }
  return wasInterrupted ? verifyExitCode.interrupted : exitCodes[verdict.outcome];
}

async function requireOutputs(subject: Task["subject"], flags: VerifyFlags): Promise<void> {
  const { save, saveSearch, test, html, explore, replay, resume } = flags;
  const outputs = [
    { name: "--save", path: save, mayReplace: [replay] },
    { name: "--save-search", path: saveSearch, mayReplace: [resume] },
    { name: "--test", path: test },
    { name: "--html", path: html },
    { name: "--explore", path: explore === true ? undefined : explore },
  ];
  const model = subject.kind === "file" ? subject.path : undefined;
  await rejectOverwriting(outputs, async () => [replay, resume, ...(await withImportedFiles(model))]);
  await requireWritable([save, saveSearch, test, html], verifyExitCode.file);
}

const exitCodes: Readonly<Record<Verdict["outcome"], number>> = {
  held: verifyExitCode.ok,
  vacuous: verifyExitCode.vacuous,
  "not decided": verifyExitCode.vacuous,
  violated: verifyExitCode.violated,
  "bound reached": verifyExitCode.boundReached,
};

/**
 * Runs the task and shows its progress. The first Ctrl-C asks for the results so far, and the second gives up on them.
 */
async function runUntilInterrupted(
  task: Task<VerdictMethod>,
): Promise<{ readonly verdict: Verdict; readonly wasInterrupted: boolean }> {
  const [stop, kill] = [new AbortController(), new AbortController()];
  const line = new ProgressLine();
  let interruptedAt = 0;
  const interrupt = (): void => {
    // npx immediately forwards each Ctrl-C a second time.
    if (Date.now() - interruptedAt < 300) return;
    interruptedAt = Date.now();
    if (stop.signal.aborted)
      kill.abort(new CliError("Interrupted before any result was available.", verifyExitCode.interrupted));
    stop.abort();
  };
  process.on("SIGINT", interrupt);
  try {
    const verdict = await runInWorker(task, {
      onProgress: (progress) => typeof progress === "string" && line.show(() => progress),
      onNotice(text) {
        line.clear();
        process.stderr.write(`${text}\n`);
      },
      stop: stop.signal,
      kill: kill.signal,
    });
    return { verdict, wasInterrupted: stop.signal.aborted };
  } finally {
    process.off("SIGINT", interrupt);
    line.clear();
  }
}

async function listUnsupported(path: string): Promise<void> {
  const { unsupportedIn } = await import("../../protocol-file/unsupported.ts");
  const notice = await unsupportedIn(await withImportedFiles(path));
  if (notice !== null) process.stderr.write(`${notice}\n`);
}

/** Type errors are reported with the verdict but do not affect it. */
async function typeErrorsIn(path: string): Promise<readonly TypeDiagnostic[]> {
  const { tryTypeCheck } = await import("../../protocol-file/type-errors.ts");
  return tryTypeCheck(path);
}

async function formatTypeErrors(errors: readonly TypeDiagnostic[]): Promise<string> {
  const { typeErrorsText } = await import("../../protocol-file/type-errors.ts");
  return typeErrorsText(errors);
}

function subjectOf(nameOrPath: string | undefined, flags: VerifyFlags): Task["subject"] | null {
  if (nameOrPath === undefined) return null;
  const settings = settingsIn(flags);
  // The name of a model has no dot and no slash.
  if (!/[./\\]/.test(nameOrPath)) return { kind: "model", name: nameOrPath, settings };
  const [setting] = Object.keys(settings);
  if (setting !== undefined) {
    throw badUsage(`--${setting} applies only to built-in models, because a model file sets its own bounds.`);
  }
  return { kind: "file", path: nameOrPath };
}

/** The model settings among the options that were given. */
const settingsIn = (flags: VerifyFlags): Partial<Settings> =>
  Object.fromEntries(knobNames.flatMap((name) => (flags[name] === undefined ? [] : [[name, flags[name]]])));

function methodOf(flags: VerifyFlags, recording: Recording | null): Task<VerdictMethod>["method"] {
  requireSearch(flags);
  if (recording !== null) return { kind: "replay", recording };
  const { random: runs, walk, seed = 1, maxDepth, maxStates, maxSeconds, maxMemory } = flags;
  if (flags.rounds !== undefined) return { kind: "rounds", steps: flags.rounds, seed, seconds: maxSeconds };
  if (flags.runs !== undefined) return { kind: "runs", runs: flags.runs, seed };
  if (typeof walk === "number") {
    const seconds = maxSeconds === undefined ? {} : { seconds: maxSeconds };
    const megabytes = maxMemory === undefined ? {} : { megabytes: maxMemory };
    const threads = Math.min(walk, flags.threads ?? availableParallelism());
    return { kind: "walk", threads, plan: { seed, walks: walk, ...seconds, ...megabytes } };
  }
  if (runs !== undefined) return { kind: "storms", runs, seed, seconds: maxSeconds };
  if (flags.seed !== undefined) {
    throw badUsage(
      "--seed applies only to --walk, --runs, --random and --rounds, because a search is deterministic.",
    );
  }
  const limits = { depth: maxDepth, states: maxStates, seconds: maxSeconds, megabytes: maxMemory };
  const given = Object.entries(limits).filter(([, limit]) => limit !== undefined);
  const { resume, saveSearch, threads: wanted = availableParallelism() } = flags;
  const threads = Math.min(wanted, maxSearchThreads);
  if (flags.threads !== undefined && wanted > threads) {
    process.stderr.write(
      `A search uses at most ${threads} threads, not ${wanted}: one expands states, and one stores them.\n`,
    );
  }
  const options = {
    ...Object.fromEntries(given),
    exact: flags.exact === true,
    ...(walk === false && { walks: "off" as const }),
  };
  return { kind: "search", threads, options, resume, saveSearch };
}

/** Only a search can be saved. */
function requireSearch({ saveSearch, resume, ...flags }: VerifyFlags): void {
  if (saveSearch === undefined && resume === undefined) return;
  const other = (["replay", "runs", "random", "rounds"] as const).find((flag) => flags[flag] !== undefined);
  const instead = typeof flags.walk === "number" ? "walk" : other;
  if (instead === undefined) return;
  const flag = resume === undefined ? "--save-search" : "--resume";
  throw badUsage(`${flag} applies only to a search, so it cannot be combined with --${instead}.`);
}

async function readRecording(path: string): Promise<Recording> {
  const { parseRecording, RecordingError } = await import("../../verify/index.ts");
  try {
    return parseRecording(await readJsonText(path, fileLimits.savedRun));
  } catch (error) {
    if (error instanceof RecordingError) {
      throw new CliError(`${path} is not a valid counterexample: ${error.message}`, verifyExitCode.file);
    }
    throw cannotBeRead(path, error, verifyExitCode.file);
  }
}

async function writeCounterexample(
  { recording, test, outcome }: Verdict,
  { save, test: testPath, replay }: VerifyFlags,
): Promise<void> {
  const path = save ?? testPath;
  if (path === undefined) return;
  if (recording === undefined) {
    const reason =
      replay === undefined
        ? "a randomised fault run is reproduced from its seed instead"
        : `this run is already saved in ${replay}. To write a new file, search again without --replay`;
    if (outcome === "violated") throw badUsage(`Nothing was written to ${path}: ${reason}.`);
    return;
  }
  if (save !== undefined)
    await writeOutputFile(save, `${JSON.stringify(recording, null, 2)}\n`, verifyExitCode.file);
  if (testPath === undefined) return;
  if (outcome === "violated" && test !== undefined)
    return writeOutputFile(testPath, test, verifyExitCode.file);
  const why =
    test === undefined
      ? "the file exports no model that a test could import; save the run with --save"
      : "this run may be impossible in real time";
  process.stderr.write(`Nothing was written to ${testPath}: ${why}.\n`);
}

function listing(): string {
  const lines = families.flatMap(({ name, title, knobs }) => [
    `${name}: ${title}`,
    ...knobs.map(
      ({ name, meaning, byDefault, min, max }) =>
        `    --${name.padEnd(10)} ${meaning} (${min} to ${max}, default: ${byDefault})`,
    ),
  ]);
  return `Check one of these models with paxoslab verify NAME, or your own with paxoslab verify FILE.ts:\n\n${lines.join("\n")}\n`;
}
