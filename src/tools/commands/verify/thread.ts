// The entry point of the worker thread that loads a model and runs one task on it. ./worker-client.ts starts it.
import { availableParallelism } from "node:os";
import { parentPort, workerData } from "node:worker_threads";
import { displayOf } from "../../../figures/index.ts";
import {
  asTest,
  exampleRuns,
  exampleText,
  explorerPageHtml,
  isVacuous,
  outcomeOf,
  progressInWords,
  resultText,
  search,
  verify,
  walk,
  type AnyModel,
  type Progress,
  type Subject,
  type VerificationResult,
  type VerifyOptions,
  type Walker,
  stopCondition,
  specificationText,
  branchingWalker,
  localWalker,
  subjectNamed,
} from "../../verify/index.ts";
import {
  AbandonedSpeculation,
  countCallsIn,
  guardSpeculation,
  messageSetExplorer,
  interruptWhen,
  muted,
} from "../../../engine/check/index.ts";
import type { ProtocolTypes } from "../../../protocols/core/index.ts";
import { formatCount } from "../../../text/index.ts";
import { loadModel } from "../../protocol-file/exported-model.ts";
import { isUsersFile } from "../../protocol-file/import.ts";
import {
  keepLoopsInterruptible,
  limitOutput,
  recordedProtocol,
  StepRecord,
  watchThisThread,
} from "../../step-guard/index.ts";
import { badUsage, CliError } from "../../../platform/command/index.ts";
import {
  runInWorker,
  isRandom,
  isOutOfMemory,
  startHelpers,
  type TaskResult,
  type WorkerMessage,
  type Method,
  type Task,
  type Verdict,
} from "./worker-client.ts";
import { explain } from "./errors.ts";
import {
  readSearch,
  recordingOf,
  searchJson,
  sourceOf,
  specificationJson,
  walksJson,
  writeSearch,
} from "./formats.ts";
import { minimiseResult, type RemainingLimits } from "./minimise.ts";
import { confirmOnFreshCopy, freshModel, replay } from "./replay.ts";
import { simulateFaultRuns } from "./fault-runs.ts";

/** A built-in model, or one loaded from a file. */
type LoadedSubject = Subject & Partial<Omit<Awaited<ReturnType<typeof loadModel>>, "model">>;

const { task, record: buffer } = workerData as { readonly task: Task; readonly record: SharedArrayBuffer };
const record = new StepRecord(buffer);
const describedFrom = task.describedFrom ?? (isRandom(task.method) ? Infinity : 1);
limitOutput(record);
countCallsIn(record.otherCalls);
guardSpeculation((work) => {
  if (task.avoidsSpeculation === true) throw new AbandonedSpeculation();
  return record.speculating(work);
});
if (task.subject.kind === "file") keepLoopsInterruptible();
const stop = new AbortController();
const { signal } = stop;
const send = (message: WorkerMessage): void => parentPort!.postMessage(message);
const sendLine = (progress: string): void => send({ kind: "progress", progress });
const notify = (text: string): void => send({ kind: "notice", text });
const shouldStop = (): boolean => record.isStopRequested;
parentPort!.on("message", () => stop.abort());

async function runTask(method: Method): Promise<TaskResult<Method["kind"]>> {
  watchThisThread(isUsersFile);
  if (method.kind === "rounds" || (method.kind === "replay" && method.recording.schedule !== undefined))
    return (await import("./rounds-task.ts")).runRounds({ ...task, method, describedFrom }, record, send);
  const subject = await load();
  send({ kind: "loaded" });
  if (method.kind === "explore") return explorerPageHtml(modelOf(subject, "--explore"), method.script);
  if (method.kind === "share of walks") {
    const model = modelOf(subject, "--walk");
    const walker = method.isBesideSearch ? branchingWalker(model, false) : localWalker(model);
    return walker({
      ...method.plan,
      shouldStop,
      onProgress: (progress) => send({ kind: "progress", progress }),
    });
  }
  const verdict = await judge(subject, method);
  const { unknownExports = [] } = subject;
  if (unknownExports.length === 0) return verdict;
  const note = `Exported, but not part of a model: ${unknownExports.map((name) => `\`${name}\``).join(", ")}.`;
  return {
    ...verdict,
    text: `${verdict.text}\n${note}`,
    json: { ...verdict.json, strangers: unknownExports },
  };
}

async function load(): Promise<LoadedSubject> {
  const { subject } = task;
  const loaded: LoadedSubject =
    subject.kind === "file"
      ? { kind: "protocol", ...(await loadModel(subject.path)) }
      : subjectNamed(subject.name, subject.settings);
  if (loaded.kind === "specification") return loaded;
  return {
    ...loaded,
    model: { ...loaded.model, protocol: recordedProtocol(loaded.model.protocol, record, { describedFrom }) },
  };
}

function modelOf(subject: LoadedSubject, flag: string): AnyModel {
  if (subject.kind === "protocol") return subject.model;
  throw badUsage(`A specification has no nodes and can only be searched. Remove ${flag}.`);
}

async function judge(
  subject: LoadedSubject,
  method: Exclude<Method, { kind: "explore" | "share of walks" | "rounds" }>,
): Promise<Verdict> {
  switch (method.kind) {
    case "search":
      return runSearch(subject, method);
    case "walk":
      return runWalks(subject, method);
    case "runs": {
      const examples = exampleRuns(modelOf(subject, "--runs"), { runs: method.runs, seed: method.seed });
      return { outcome: "held", text: exampleText(examples), ...htmlOf(examples), json: examples };
    }
    case "storms":
      return simulateFaultRuns(modelOf(subject, "--random"), subject.storms?.(), {
        ...method,
        signal,
        shouldStop,
        ...(task.subject.kind === "file" && { file: reloadable(task.subject.path) }),
        onProgress: (runs) => sendLine(formatCount(runs, "fault run")),
      });
    case "replay":
      return replay(modelOf(subject, "--replay"), method.recording);
  }
}

const reloadable = (path: string) => ({ path, loadAgain: async () => freshModel(path, record) });

async function runSearch(
  subject: LoadedSubject,
  { threads, resume, saveSearch, ...method }: Extract<Method, { kind: "search" }>,
): Promise<Verdict> {
  const options: VerifyOptions<ProtocolTypes> = {
    ...method.options,
    ...(threads > 1 && { help: { start: () => startHelpers(threads - 1) } }),
    onProgress: (progress) =>
      progress.warning ? notify(progress.warning) : sendLine(progressLine(progress)),
    shouldStop,
  };
  const deadline = stopCondition(options);
  if (subject.kind === "specification" && resume === undefined && saveSearch === undefined) {
    const { report, seconds } = await search((limits) => messageSetExplorer(subject.spec, limits), options);
    const json = specificationJson(subject.spec, report, seconds);
    return { outcome: outcomeOf(report).kind, text: specificationText(report, seconds), json };
  }
  const model = modelOf(subject, "--save-search and --resume");
  if (saveSearch !== undefined && (model.eventually ?? []).length > 0) {
    throw badUsage("A search that checks `eventually` cannot be saved. Remove --save-search.");
  }
  if (saveSearch !== undefined && model.time !== undefined) {
    throw badUsage("The search of a model with `time` cannot be saved. Remove --save-search.");
  }
  const found = await verify(model, {
    ...options,
    stepSeconds: Infinity,
    // One walker for each core that the search does not use, and at least one.
    walkers: Array.from({ length: Math.max(1, availableParallelism() - threads) }, () => walkerBesideSearch),
    ...(subject.again && { again: subject.again }),
    ...(resume !== undefined && { resume: await readSearch(resume) }),
    ...(saveSearch !== undefined && { keep: async (saved) => writeSearch(saveSearch, saved) }),
  });
  return verdictOf(subject, model, found, { ...options, shouldStop: deadline });
}

function progressLine(progress: Progress): string {
  // The text before the colon names the part of the state that keeps growing.
  const warning = progress.growth === undefined ? "" : `${progress.growth.split(":")[0]!}. `;
  return `${warning}${progressInWords(progress)} (Ctrl-C stops and reports)`;
}

async function runWalks(
  subject: LoadedSubject,
  { threads, plan }: Extract<Method, { kind: "walk" }>,
): Promise<Verdict> {
  const model = modelOf(subject, "--walk");
  const deadline = stopCondition({ ...plan, shouldStop });
  const found = await walk(model, {
    ...plan,
    stepSeconds: Infinity,
    walkers: [localWalker(model), ...Array.from({ length: threads - 1 }, () => threadWalker(false))],
    onProgress: ({ walks }) => sendLine(`${walks.toLocaleString("en")} random walks`),
    signal,
    shouldStop,
  });
  const verdict = await verdictOf(subject, model, found, { ...plan, shouldStop: deadline });
  const { ended, readsClock } = found.report;
  if (ended === "violation") return verdict;
  // Completing all walks counts as success, even though unexplored states remain.
  const finalOutcome = readsClock
    ? "not decided"
    : found.vacuous.length + found.gaps.length > 0
      ? "vacuous"
      : "held";
  const outcome = ended === "stopped" ? "bound reached" : finalOutcome;
  return { ...verdict, outcome, json: walksJson(found, outcome, plan) };
}

const threadWalker =
  (isBesideSearch: boolean): Walker<ProtocolTypes> =>
  async ({ onProgress, signal: stop, ...rest }) => {
    // Functions cannot be sent to the other thread. The abort signal stops that thread instead, and this one watches it.
    const { shouldStop: _, watch: __, ...plan } = rest;
    return runInWorker(
      { ...task, method: { kind: "share of walks", plan, isBesideSearch } },
      { stop, onProgress: (progress) => typeof progress === "object" && onProgress?.(progress) },
    );
  };

/** If the walker's thread runs out of memory, the search continues without it. */
const walkerBesideSearch: Walker<ProtocolTypes> = async (plan) =>
  threadWalker(true)(plan).catch((error: unknown) => {
    if (error instanceof CliError && isOutOfMemory(error.cause)) return [];
    throw error;
  });

async function verdictOf(
  { form }: LoadedSubject,
  model: AnyModel,
  result: VerificationResult<ProtocolTypes>,
  remaining: RemainingLimits,
): Promise<Verdict> {
  if (result.counterexample !== null && task.subject.kind === "file")
    await confirmOnFreshCopy(task.subject.path, result.counterexample, record);
  const follow = <T>(work: () => T): T => interruptWhen(remaining.shouldStop, () => muted(work));
  const found = task.minimise ? follow(() => minimiseResult(model, result, remaining, notify)) : result;
  const { outcome, counterexample: run } = found;
  return {
    outcome: isVacuous(found) ? "vacuous" : outcome.kind,
    text: resultText(found),
    ...follow(() => htmlOf(found)),
    json: searchJson(found),
    ...(run && { recording: recordingOf(run, task.subject) }),
    ...(run && form !== "builder" && { test: asTest(run, sourceOf(task, form === "default")) }),
  };
}

const htmlOf = (result: object): Pick<Verdict, "html"> =>
  task.html ? { html: String(displayOf(result)?.()["text/html"]) } : {};

async function lastMessage(): Promise<WorkerMessage> {
  try {
    return { kind: "answer", answer: await runTask(task.method) };
  } catch (error) {
    const { message, exitCode } = explain(error, task);
    return { kind: "failed", sentence: message, exitCode };
  }
}

try {
  const message = await lastMessage();
  // Flush the model's output first, because the thread is terminated after its last message.
  for (const stream of [process.stdout, process.stderr]) {
    if (stream.writableLength > 0) await new Promise((resolve) => stream.write("", resolve));
  }
  send(message);
} finally {
  parentPort!.removeAllListeners();
}
